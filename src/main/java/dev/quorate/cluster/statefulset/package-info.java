/**
 * Reads members that run as a StatefulSet from the API of Kubernetes. Nothing here creates or changes an object.
 *
 * <p>Each connection reads its credentials from what the pod template uses, in this order. The CA is {@code ETCDCTL_CACERT},
 * etcd's {@code trusted-ca-file}, a file {@code ca.crt} next to etcd's {@code cert-file}, or that {@code cert-file} itself. The
 * client certificate and key are {@code ETCDCTL_CERT} and {@code ETCDCTL_KEY}, or etcd's {@code cert-file} and {@code key-file}.
 */
@NullMarked
package dev.quorate.cluster.statefulset;

import org.jspecify.annotations.NullMarked;

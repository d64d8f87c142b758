/**
 * The API servers of Kubernetes that run as static pods on the hosts of members, however etcd itself is run there, and
 * the certificates that kubeadm keeps for them and for etcd.
 *
 * <p>An API server caches what it has read, so it must not outlive a change that takes data back. It is stopped, with controller
 * manager and scheduler, by moving their manifests to a directory next to the kubelet's. That directory is the only record, so any
 * console can see that they are stopped and start them. No manifest is edited.
 *
 * <p>Certificates are renewed by kubeadm itself on each node, so the key of its CA is never read.
 *
 * <p>Other API servers are known only from {@code /registry/masterleases/}. After a recovery, this machine asks them for
 * {@code /readyz}, which never changes the exit status. A snapshot may be from another cluster, so a restore asks only those that were
 * also registered just before it.
 */
@NullMarked
package dev.quorate.change.kubernetes;

import org.jspecify.annotations.NullMarked;

/**
 * The {@code kube} commands, which read and restore the objects of Kubernetes without an API server. No value is ever encoded here.
 *
 * <p>The revision of a key is the resource version of its object. A client whose watch breaks resumes after the last version that it
 * has seen, and would miss other objects with the same version. So each object is written in its own transaction.
 *
 * <p>The version of Kubernetes, which {@code GarbageCollector} needs, is read from the pods of the controller managers, or else from the
 * ConfigMap {@code kubeadm-config}. If only the Nodes or the operator's kubectl show a version, every release that the version skew
 * policy allows for a controller manager must be among those that were checked.
 */
@NullMarked
package dev.quorate.feature.data.kube;

import org.jspecify.annotations.NullMarked;

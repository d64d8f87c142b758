/**
 * The {@code kube} commands, which read and restore the objects of Kubernetes without an API server. No value is ever encoded here.
 *
 * <p>The revision of a key is the resource version of its object. A client whose watch breaks resumes after the last version that it
 * has seen, and would miss other objects with the same version. So each object is written in its own transaction.
 *
 * <p>The version of Kubernetes, which {@code GarbageCollector} needs, is read from the pods of the controller managers, or else from the
 * ConfigMap {@code kubeadm-config}. If only the Nodes or the operator's kubectl show a version, every release that the version skew
 * policy allows for a controller manager must be among those that were checked.
 *
 * <p>A restore keeps the garbage collector from deleting its objects in the first way that is possible. It stops the controller
 * managers if the cluster has a cluster file, all its hosts respond, and every controller manager is a static pod on one of them.
 * It creates a temporary Lease if Kubernetes is 1.27 to 1.37, and keeps its Leases in this etcd cluster without encryption.
 * Otherwise the operator must restart the controller managers. If the command is killed while one is stopped, the diagnosis
 * reports that, and {@code kube restart} starts it.
 */
@NullMarked
package dev.quorate.feature.data.kube;

import org.jspecify.annotations.NullMarked;

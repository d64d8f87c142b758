/**
 * Members that run as a StatefulSet. Its owner defines them; Quorate restarts their pods, and works on their volumes from temporary pods.
 *
 * <p>Scaling cannot stop one member in the middle, may delete claims, and is undone by GitOps controllers. So a member is stopped by
 * deleting its pod while a finalizer keeps the name taken, and started by removing the finalizer.
 *
 * <p>Under {@code OrderedReady}, pods that need each other for a quorum would never all be created. Quorate then creates them itself,
 * because the policy cannot be changed without deleting the owner's StatefulSet.
 *
 * <p>A diagnosis does not mount the volume of a serving member. A member is serving if it reports a leader. If it does not respond to
 * this machine, it still counts as serving while its pod and a majority of all pods are ready, unless its log of the last 20 seconds
 * shows that it cannot finish its start. If that log cannot be read, the member is reported as not inspected. At the log level
 * {@code warn}, etcd does not log the end of its start, so a member can be mistaken for one that is not serving in the first 20
 * seconds after a slow start.
 *
 * <p>A repair is refused in these cases: an operator owns the StatefulSet; the number of replicas is neither 0 nor the number of
 * members; the data is not on a claim, or the claim is being deleted or is {@code ReadWriteOncePod}; the {@code subPathExpr} of
 * the data is known only while the pod runs; a {@code preStop} hook other than Bitnami's removes the member; Kubernetes would not
 * admit or schedule the next pod; the Service publishes only ready pods, which are ready only with a quorum; a {@code partition}
 * keeps a pod of an {@code OrderedReady} StatefulSet at an older template. A restore is also refused while the disaster recovery
 * of Bitnami's chart is on.
 */
@NullMarked
package dev.quorate.change.runtime.statefulset;

import org.jspecify.annotations.NullMarked;

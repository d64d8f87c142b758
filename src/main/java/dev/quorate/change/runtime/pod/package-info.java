/**
 * Members as kubeadm's static pods. kubeadm owns their names, addresses, programs and certificates; Quorate edits only their flags.
 *
 * <p>The flags that are edited are the options of the cluster file, the initial cluster of a member that joins again, and a
 * forgotten {@code --force-new-cluster}. A manifest with another etcd version is only reported, so that a cluster can be repaired in
 * the middle of an upgrade.
 *
 * <p>A program that must run on the node, such as {@code etcdutl}, is copied from the running pod, or from its image with {@code ctr} or
 * {@code podman}. If neither is possible, the official etcd release of the same version is used.
 */
@NullMarked
package dev.quorate.change.runtime.pod;

import org.jspecify.annotations.NullMarked;

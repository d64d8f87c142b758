/**
 * The desired state of a cluster: the settings of the cluster file, the file itself, and what is derived from them.
 *
 * <p>{@link dev.quorate.model.spec.ClusterSpec} holds all settings. Whatever differs between the common ways to build a
 * cluster is a setting with a default, so a name and three addresses are enough. Two derivations are here because they need
 * only these settings: {@link dev.quorate.model.spec.MemberSettings} derives the etcd options of each member, and
 * {@link dev.quorate.model.spec.ClusterCertificates} the certificates to issue and the files that each member receives.
 * Changes to the hosts (units, users, steps) are made in the layer {@code change}.
 *
 * <p>The package does not access hosts.
 */
@NullMarked
package dev.quorate.model.spec;

import org.jspecify.annotations.NullMarked;

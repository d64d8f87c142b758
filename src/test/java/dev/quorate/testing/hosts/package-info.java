/**
 * Real hosts to test against, and an OpenSSH server on loopback.
 *
 * <ul>
 *   <li>{@link KubernetesNodes} makes three hosts kubeadm control-plane nodes. It gets Kubernetes from conda-forge with
 *       {@code micromamba}.
 *   <li>{@link ContainerCluster} runs members under Docker Compose or Podman, and gets Compose in the same way.
 *   <li>{@link StatefulSetNode} makes one host a whole Kubernetes, or three for tests that cordon nodes and power them off.
 *   <li>{@link HelmRelease} installs a chart of {@code scripts/dev/charts} there: one follows etcd's guide, and one imitates
 *       Bitnami's charts 10 and 12. {@code -Dchart.bitnami-12=DIRECTORY,--values=FILE} uses the real chart instead. The long
 *       tests run every repair, and every chart with every kind of repair; {@code -Dcharts=guide-tls,bitnami-10,bitnami-12}
 *       runs all combinations.
 * </ul>
 */
@NullMarked
package dev.quorate.testing.hosts;

import org.jspecify.annotations.NullMarked;

/**
 * What is known about the applications that keep their data in etcd. {@link dev.quorate.model.application.Application} is the only
 * table of these facts, so that plans, {@code doctor} and exports cannot disagree.
 *
 * <p>Patroni and Kubernetes are tested. The other settings are taken from the sources of APISIX 3.18, Calico 3.32.1, Cilium 1.20.6,
 * CoreDNS 1.15.0, flannel 0.29.0, Milvus 2.6, Vault 1.21.4, Vitess 24.0.5 and, for events, Kubernetes 1.38.0.
 */
@NullMarked
package dev.quorate.model.application;

import org.jspecify.annotations.NullMarked;

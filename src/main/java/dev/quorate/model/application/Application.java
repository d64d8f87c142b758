package dev.quorate.model.application;

import java.time.Duration;
import java.util.Locale;
import java.util.Set;

/** The applications that Quorate recognizes, and how each behaves as a client of etcd. */
public enum Application {
    PATRONI(
            "Patroni",
            KeyShape.of("/service/", "initialize", "config", "leader", "members/", "status")
                    .withSessions("members/"),
            new ConnectionSettings("hosts", "protocol", "cacert", "cert", "key", "username", "password"),
            Set.of(Trait.USES_GATEWAY, Trait.DISCOVERS_MEMBERS, Trait.REREADS_CERTIFICATE, Trait.REREADS_AUTHORITY),
            new Texts(
                    "demotes its primary",
                    "run 'patronictl pause --wait', restart Patroni on each node, and run 'patronictl resume --wait'",
                    "check with 'patronictl list' that it has one leader")),
    KUBERNETES(
            "Kubernetes",
            KeyShape.of("/registry/").withSessions("masterleases/"),
            ConnectionSettings.of("--etcd-servers", "--etcd-cafile", "--etcd-certfile", "--etcd-keyfile"),
            Set.of(Trait.REREADS_CERTIFICATE),
            new Texts(
                    "stops serving its API",
                    "restart the API servers, one at a time",
                    "restart every kube-apiserver, then kube-controller-manager, kube-scheduler and the kubelets")),
    VAULT(
            "Vault",
            KeyShape.of("/vault/", "core/keyring", "core/seal-config", "core/mounts", "core/lock/")
                    .withSessions("core/lock/"),
            ConnectionSettings.of("address", "tls_ca_file", "tls_cert_file", "tls_key_file")
                    .withLogin("username", "password"),
            Set.of(Trait.REREADS_CERTIFICATE),
            new Texts(
                    "stops serving secrets",
                    "restart and unseal each Vault server, the active one last",
                    "restart and unseal every Vault server, because it caches the old data")),
    APISIX(
            "APISIX",
            KeyShape.of("/apisix/").withSessions("data_plane/server_info/"),
            ConnectionSettings.of("deployment.etcd.host", "apisix.ssl.ssl_trusted_certificate", "tls.cert", "tls.key")
                    .withLogin("user", "password"),
            Set.of(Trait.USES_GATEWAY),
            new Texts(
                    "stops receiving changes of its configuration",
                    "restart each APISIX instance",
                    "restart each APISIX instance, so that it reads its configuration again")),
    MILVUS(
            "Milvus",
            KeyShape.of("by-dev/", "meta/session/").withSessions("meta/session/"),
            ConnectionSettings.of("etcd.endpoints", "", "", ""),
            Set.of(),
            new Texts(
                    "exits when its leases expire",
                    "restart the components of Milvus",
                    "restart the components of Milvus")),
    COREDNS(
            "CoreDNS",
            KeyShape.of("/skydns/"),
            ConnectionSettings.of("endpoint", "tls", "tls", "tls"),
            Set.of(),
            new Texts(
                    "stops answering for its records in etcd",
                    "restart each CoreDNS server",
                    "check that the DNS records are still current")),
    CALICO(
            "Calico",
            KeyShape.of("/calico/"),
            ConnectionSettings.of("etcd_endpoints", "etcd_ca", "etcd_cert", "etcd_key"),
            Set.of(Trait.REREADS_CERTIFICATE),
            new Texts(
                    "cannot set up the network of new pods",
                    "restart calico-node and calico-kube-controllers",
                    "restart calico-node and calico-kube-controllers")),
    CILIUM(
            "Cilium",
            KeyShape.of("cilium/"),
            ConnectionSettings.of("endpoints", "trusted-ca-file", "cert-file", "key-file"),
            Set.of(Trait.REREADS_CERTIFICATE),
            new Texts(
                    "cannot give identities to new pods",
                    "restart the agents and the operator of Cilium",
                    "restart the agents and the operator of Cilium")),
    VITESS(
            "Vitess",
            KeyShape.of("/vitess/", "keyspaces/", "cells/"),
            ConnectionSettings.of(
                    "--topo_global_server_address",
                    "--topo_etcd_tls_ca",
                    "--topo_etcd_tls_cert",
                    "--topo_etcd_tls_key"),
            Set.of(),
            new Texts(
                    "cannot change its topology",
                    "restart the components of Vitess",
                    "check that each shard still names its present primary")),
    FLANNEL(
            "flannel",
            KeyShape.of("/coreos.com/network/"),
            ConnectionSettings.of("--etcd-endpoints", "--etcd-cafile", "--etcd-certfile", "--etcd-keyfile"),
            Set.of(),
            new Texts("stops updating its routes", "restart flanneld", "restart flanneld"));

    /** How an application differs from a plain gRPC client that reads its settings and files once. */
    public enum Trait {
        /** It uses the JSON gateway. With authentication, its certificate must not have a common name. */
        USES_GATEWAY,
        /** It reads the member list again while it runs, see {@link #discoveryInterval}. */
        DISCOVERS_MEMBERS,
        /** It reads its certificate and key for each new connection. */
        REREADS_CERTIFICATE,
        /** It reads its CA file for each new connection. */
        REREADS_AUTHORITY
    }

    /** What messages say about an application; see the methods with these names. */
    private record Texts(String withoutEtcd, String toRestart, String afterRecovery) {}

    /** Patroni's {@code ttl} unless its configuration sets one. */
    public static final Duration DEFAULT_TTL = Duration.ofSeconds(30);

    private final String title;
    private final KeyShape keys;
    private final ConnectionSettings settings;
    private final Set<Trait> traits;
    private final Texts texts;

    Application(String title, KeyShape keys, ConnectionSettings settings, Set<Trait> traits, Texts texts) {
        this.title = title;
        this.keys = keys;
        this.settings = settings;
        this.traits = traits;
        this.texts = texts;
    }

    /** Its name in JSON and in options. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String title() {
        return title;
    }

    public KeyShape keys() {
        return keys;
    }

    public ConnectionSettings settings() {
        return settings;
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** The longest time until it knows a new member, if its leases last {@code ttl}; zero if it never finds out by itself. */
    public Duration discoveryInterval(Duration ttl) {
        return has(Trait.DISCOVERS_MEMBERS) ? ttl.multipliedBy(10) : Duration.ZERO;
    }

    /** What it does when it cannot use etcd, to follow its title: {@code demotes its primary}. */
    public String withoutEtcd() {
        return texts.withoutEtcd();
    }

    /** How to make it read new connection settings without an outage, as an imperative. */
    public String toRestart() {
        return texts.toRestart();
    }

    /** What to do after its data has gone back in time, as an imperative. */
    public String afterRecovery() {
        return texts.afterRecovery();
    }
}

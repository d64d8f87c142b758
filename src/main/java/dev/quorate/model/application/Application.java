package dev.quorate.model.application;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The applications that Quorate recognizes, and how each behaves as a client of etcd. */
public enum Application {
    PATRONI(
            Release.tried("Patroni", "4.1.6", "https://patroni.readthedocs.io"),
            KeyShape.of("/service/", "initialize", "config", "leader", "members/", "status")
                    .withSessions("members/"),
            new ConnectionSettings("hosts", "protocol", "cacert", "cert", "key", "username", "password"),
            Set.of(Trait.USES_GATEWAY, Trait.DISCOVERS_MEMBERS, Trait.REREADS_CERTIFICATE, Trait.REREADS_AUTHORITY),
            new Texts(
                    "demotes its primary",
                    "run 'patronictl pause --wait', restart Patroni on each node, and run 'patronictl resume --wait'",
                    "check with 'patronictl list' that it has one leader")),
    KUBERNETES(
            Release.tried("Kubernetes", "1.34.3", "https://kubernetes.io/docs"),
            KeyShape.of("/registry/", "ranges/servicenodeports", "namespaces/kube-system", "masterleases/")
                    .orUsualPrefix()
                    .withSessions("masterleases/"),
            ConnectionSettings.of("--etcd-servers", "--etcd-cafile", "--etcd-certfile", "--etcd-keyfile"),
            Set.of(Trait.REREADS_CERTIFICATE),
            new Texts(
                    "stops serving its API",
                    "restart the API servers, one at a time",
                    "restart every kube-apiserver, then kube-controller-manager, kube-scheduler and the kubelets")),
    /** A second cluster of Kubernetes for single resources, usually events. It is told from the first by the keys that it lacks. */
    KUBERNETES_OVERRIDE(
            Release.read("Kubernetes", "1.38.0", "https://kubernetes.io/docs"),
            KUBERNETES.keys,
            ConnectionSettings.of(
                    "the URLs of this cluster in --etcd-servers-overrides",
                    "--etcd-cafile",
                    "--etcd-certfile",
                    "--etcd-keyfile"),
            Set.of(Trait.REREADS_CERTIFICATE),
            new Texts("cannot read or write these resources", KUBERNETES.toRestart(), "restart every kube-apiserver")),
    VAULT(
            Release.read("Vault", "1.21.4", "https://developer.hashicorp.com/vault/docs"),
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
            Release.read("APISIX", "3.18", "https://apisix.apache.org/docs"),
            KeyShape.of("/apisix/").withSessions("data_plane/server_info/"),
            ConnectionSettings.of("deployment.etcd.host", "apisix.ssl.ssl_trusted_certificate", "tls.cert", "tls.key")
                    .withLogin("user", "password"),
            Set.of(Trait.USES_GATEWAY),
            new Texts(
                    "stops receiving changes of its configuration",
                    "restart each APISIX instance",
                    "restart each APISIX instance, so that it reads its configuration again")),
    MILVUS(
            Release.read("Milvus", "2.6", "https://milvus.io/docs"),
            KeyShape.of("by-dev/", "meta/session/").withSessions("meta/session/"),
            ConnectionSettings.of("etcd.endpoints", "etcd.ssl.tlsCACert", "etcd.ssl.tlsCert", "etcd.ssl.tlsKey"),
            Set.of(Trait.NEEDS_CERTIFICATE),
            new Texts(
                    "exits when its leases expire",
                    "restart the components of Milvus",
                    "restart the components of Milvus")),
    COREDNS(
            Release.read("CoreDNS", "1.15.0", "https://coredns.io/plugins/etcd"),
            KeyShape.of("/skydns/"),
            ConnectionSettings.of("endpoint", "tls", "tls", "tls"),
            Set.of(),
            new Texts(
                    "stops answering for its records in etcd",
                    "restart each CoreDNS server",
                    "check that the DNS records are still current")),
    CALICO(
            Release.read("Calico", "3.32.1", "https://docs.tigera.io"),
            KeyShape.of("/calico/"),
            ConnectionSettings.of("etcd_endpoints", "etcd_ca", "etcd_cert", "etcd_key"),
            // Its CNI plugin uses a copy of the certificate that is made when calico-node starts.
            Set.of(),
            new Texts(
                    "cannot set up the network of new pods",
                    "restart calico-node and calico-kube-controllers",
                    "restart calico-node and calico-kube-controllers")),
    CILIUM(
            Release.read("Cilium", "1.20.6", "https://docs.cilium.io"),
            KeyShape.of("cilium/"),
            ConnectionSettings.of("endpoints", "trusted-ca-file", "cert-file", "key-file"),
            Set.of(Trait.REREADS_CERTIFICATE),
            new Texts(
                    "cannot give identities to new pods",
                    "restart the agents and the operator of Cilium",
                    "restart the agents and the operator of Cilium")),
    VITESS(
            Release.read("Vitess", "24.0.5", "https://vitess.io/docs"),
            KeyShape.of("/vitess/", "keyspaces/", "cells/"),
            ConnectionSettings.of(
                    "--topo-global-server-address",
                    "--topo-etcd-tls-ca",
                    "--topo-etcd-tls-cert",
                    "--topo-etcd-tls-key"),
            Set.of(Trait.NEEDS_CERTIFICATE),
            new Texts(
                    "cannot change its topology",
                    "restart the components of Vitess",
                    "check that each shard still names its present primary, and that 'vtctldclient GetCellInfo CELL'"
                            + " shows the present addresses of etcd")),
    FLANNEL(
            Release.read("flannel", "0.29.0", "https://github.com/flannel-io/flannel"),
            KeyShape.of("/coreos.com/network/"),
            ConnectionSettings.of("--etcd-endpoints", "--etcd-cafile", "--etcd-certfile", "--etcd-keyfile"),
            Set.of(Trait.NEEDS_CERTIFICATE),
            new Texts("stops updating its routes", "restart flanneld", "restart flanneld"));

    /** How an application differs from a plain gRPC client that reads its settings and files once. */
    public enum Trait {
        /** It uses the JSON gateway. With authentication, its certificate must not have a common name. */
        USES_GATEWAY,
        /** It reads the member list again while it runs, see {@link #discoveryInterval}. */
        DISCOVERS_MEMBERS,
        /** It loads its CA file only together with a certificate and a key. */
        NEEDS_CERTIFICATE,
        /** It reads its certificate and key for each new connection. */
        REREADS_CERTIFICATE,
        /** It reads its CA file for each new connection. */
        REREADS_AUTHORITY
    }

    /**
     * The release that a row was checked against.
     *
     * @param tried whether the advice was followed with the running application; otherwise only its source code was read
     */
    private record Release(String title, String version, String manual, boolean tried) {
        static Release tried(String title, String version, String manual) {
            return new Release(title, version, manual, true);
        }

        static Release read(String title, String version, String manual) {
            return new Release(title, version, manual, false);
        }
    }

    /** What messages say about an application; see the methods with these names. */
    private record Texts(String withoutEtcd, String toRestart, String afterRecovery) {}

    /** Patroni's {@code ttl} unless its configuration sets one. */
    public static final Duration DEFAULT_TTL = Duration.ofSeconds(30);

    private final Release release;
    private final KeyShape keys;
    private final ConnectionSettings settings;
    private final Set<Trait> traits;
    private final Texts texts;

    Application(Release release, KeyShape keys, ConnectionSettings settings, Set<Trait> traits, Texts texts) {
        this.release = release;
        this.keys = keys;
        this.settings = settings;
        this.traits = traits;
        this.texts = texts;
    }

    /** Its name in JSON and in options. */
    public String id() {
        return title().toLowerCase(Locale.ROOT);
    }

    public String title() {
        return release.title();
    }

    public KeyShape keys() {
        return keys;
    }

    public ConnectionSettings settings() {
        return settings;
    }

    /** How to give it the endpoints {@code urls}, as an imperative. */
    public String toUse(List<String> urls) {
        String set = "set " + settings.endpointsAs(urls, this == KUBERNETES_OVERRIDE ? ";" : ",");
        if (this == VITESS) {
            return "run 'vtctldclient UpdateCellInfo --server-address %s CELL' for each cell that uses this cluster, and %s"
                    .formatted(String.join(",", urls), set);
        }
        boolean secure = urls.stream().anyMatch(url -> url.startsWith("https:"));
        return this == MILVUS && secure ? set + " and etcd.ssl.enabled to true" : set;
    }

    /** A sentence to append to advice for it, with a space in front; empty if the advice has been tried. */
    public String caveat() {
        return release.tried()
                ? ""
                : " This advice is for %s %s and has not been tried; check its manual (%s)."
                        .formatted(title(), release.version(), release.manual());
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** The longest time until it knows a new member, if its leases last {@code ttl}; zero if it never finds out by itself. */
    public Duration discoveryInterval(Duration ttl) {
        return has(Trait.DISCOVERS_MEMBERS) ? ttl.multipliedBy(10) : Duration.ZERO;
    }

    /** The setting that, if true, makes it use only the endpoints that it was given. Empty if it always does. */
    public Optional<String> settingAgainstDiscovery() {
        return this == PATRONI ? Optional.of("use_proxies") : Optional.empty();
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

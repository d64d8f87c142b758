package dev.quorate.model.spec;

import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec.TlsSpec;
import java.util.Optional;

/** The etcd options of each member. */
public record MemberSettings(ClusterSpec spec) {

    /** Whether a member starts a new cluster or joins an existing one. */
    public enum State {
        NEW,
        EXISTING;

        public String word() {
            return this == NEW ? "new" : "existing";
        }
    }

    /** The options of {@code member}, which are the same in every form. */
    public NodeSettings of(NodeSpec member, State state) {
        NodeSettings settings = urls(member)
                .with(Setting.NAME, member.name())
                .with(Setting.DATA_DIR, spec.configuration().dataDirectoryOf(member))
                .with(Setting.INITIAL_CLUSTER_STATE, state.word())
                .with(Setting.INITIAL_CLUSTER_TOKEN, spec.token());
        NodeSettings secured = new ClusterCertificates(spec).applyTo(settings, member);
        return finish(withTls(secured).withAll(spec.configuration().options()), member);
    }

    /** {@code shared} with the member's own options, and with the schemes of an unfinished switch to TLS. */
    NodeSettings finish(NodeSettings shared, NodeSpec member) {
        NodeSettings own = member.overrides().applyTo(shared);
        return spec.tls().underWay().map(change -> change.applyTo(own)).orElse(own);
    }

    private NodeSettings urls(NodeSpec member) {
        MemberUrls urls = new MemberUrls(spec);
        NodeSettings settings = NodeSettings.NONE
                .with(Setting.LISTEN_CLIENT_URLS, urls.listenClients(member))
                .with(Setting.ADVERTISE_CLIENT_URLS, urls.advertiseClients(member))
                .with(Setting.LISTEN_PEER_URLS, urls.listenPeers(member))
                .with(Setting.INITIAL_ADVERTISE_PEER_URLS, urls.advertisePeers(member))
                .with(Setting.INITIAL_CLUSTER, urls.initialCluster());
        return with(settings, Setting.LISTEN_METRICS_URLS, urls.listenMetrics(member));
    }

    private NodeSettings withTls(NodeSettings settings) {
        TlsSpec tls = spec.configuration().tls();
        NodeSettings ranged =
                with(with(settings, Setting.TLS_MIN_VERSION, tls.min()), Setting.TLS_MAX_VERSION, tls.max());
        Optional<String> ciphers = Optional.of(String.join(",", tls.ciphers())).filter(list -> !list.isEmpty());
        return with(ranged, Setting.CIPHER_SUITES, ciphers);
    }

    private static NodeSettings with(NodeSettings settings, Setting setting, Optional<String> value) {
        return value.map(text -> settings.with(setting, text)).orElse(settings);
    }
}

package dev.quorate.model.spec;

import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec.TlsSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster on its way from plain HTTP to TLS. Each phase is a complete cluster that works, and its members also work together with
 * those of the phase before, so they can be restarted one at a time.
 *
 * @param from the modes before the switch
 * @param to the modes after it
 * @param phase the phase that the members are in, or are being restarted into
 */
public record TlsSwitch(Modes from, Modes to, Phase phase) {

    private static final String HTTP = "http://";
    private static final String HTTPS = "https://";

    private static final List<Setting> URLS = List.of(
            Setting.LISTEN_CLIENT_URLS,
            Setting.ADVERTISE_CLIENT_URLS,
            Setting.LISTEN_METRICS_URLS,
            Setting.LISTEN_PEER_URLS,
            Setting.INITIAL_ADVERTISE_PEER_URLS);

    /** The TLS modes of both ports. */
    public record Modes(TlsMode clients, TlsMode peers) {

        public static Modes of(ClusterSpec spec) {
            return new Modes(spec.tls().clients(), spec.tls().peers());
        }
    }

    /** In the order in which a cluster passes through them. */
    public enum Phase {
        /** No member has been changed. */
        PLAIN("no member has been restarted"),
        /** Members can connect to peers with TLS, but still listen without it. A peer port has only one scheme. */
        PEER_CERTIFICATES("the members are getting their peer certificates"),
        /** Members listen for peers with TLS. */
        PEERS("the peer ports are changing to TLS"),
        /**
         * Members serve both schemes on the client port. They still advertise {@code http}, because a client that discovers
         * members may have no certificates yet.
         */
        BOTH_SCHEMES("the members are being restarted to serve clients both with and without TLS"),
        /** All members serve both schemes, and clients change to {@code https}. */
        CLIENTS_MOVE("all members serve clients with TLS, and the last restart ends the service without it");

        private final String text;

        Phase(String text) {
            this.text = text;
        }

        /** A statement for the operator. */
        public String text() {
            return text;
        }

        public boolean isBefore(Phase other) {
            return compareTo(other) < 0;
        }
    }

    /** The switch from one pair of modes to another; empty unless all that changes is that plain ports get TLS. */
    public static Optional<TlsSwitch> between(Modes from, Modes to) {
        boolean onlyTurnsOn = (from.clients() == to.clients() || from.clients() == TlsMode.NONE)
                && (from.peers() == to.peers() || from.peers() == TlsMode.NONE);
        return onlyTurnsOn && !from.equals(to) ? Optional.of(new TlsSwitch(from, to, Phase.PLAIN)) : Optional.empty();
    }

    public boolean ofClients() {
        return from.clients() != to.clients();
    }

    public boolean ofPeers() {
        return from.peers() != to.peers();
    }

    public TlsSwitch in(Phase other) {
        return new TlsSwitch(from, to, other);
    }

    /** The phases that this switch passes through. */
    public List<Phase> phases() {
        List<Phase> phases = new ArrayList<>();
        if (ofPeers()) {
            phases.addAll(List.of(Phase.PEER_CERTIFICATES, Phase.PEERS));
        }
        if (ofClients()) {
            phases.addAll(List.of(Phase.BOTH_SCHEMES, Phase.CLIENTS_MOVE));
        }
        return phases;
    }

    /** The phase after which only the settings of the cluster file are left to apply. */
    public Phase lastPhase() {
        return ofClients() ? Phase.CLIENTS_MOVE : Phase.PEERS;
    }

    /**
     * Whether the members can return to {@code wanted} in one rolling restart. The peer port cannot once a member may listen on it
     * with TLS.
     */
    public boolean canReturnTo(Modes wanted) {
        boolean peersStay = wanted.peers() == to.peers() && !phase.isBefore(Phase.BOTH_SCHEMES);
        boolean peersReturn = wanted.peers() == from.peers() && phase.isBefore(Phase.PEERS);
        return !wanted.equals(to) && wanted.clients() == from.clients() && (peersStay || peersReturn);
    }

    /** {@code spec} as it is in this phase, whatever modes it has itself. */
    public ClusterSpec applyTo(ClusterSpec spec) {
        TlsSpec tls = spec.tls();
        return spec.withConfiguration(spec.configuration()
                .withTls(new TlsSpec(
                        (phase.isBefore(Phase.BOTH_SCHEMES) ? from : to).clients(),
                        (phase.isBefore(Phase.PEER_CERTIFICATES) ? from : to).peers(),
                        tls.min(),
                        tls.max(),
                        tls.ciphers(),
                        Optional.of(this))));
    }

    /** {@code settings} with the schemes of this phase. */
    NodeSettings applyTo(NodeSettings settings) {
        NodeSettings changed = settings;
        for (Setting setting : URLS) {
            if (settings.get(setting).isPresent()) {
                changed = changed.with(
                        setting,
                        settings.list(setting).stream()
                                .flatMap(url -> urls(setting, url))
                                .distinct()
                                .collect(Collectors.joining(",")));
            }
        }
        return changed;
    }

    private Stream<String> urls(Setting setting, String url) {
        if (setting.equals(Setting.LISTEN_CLIENT_URLS) && ofClients()) {
            return phase.isBefore(Phase.BOTH_SCHEMES) ? Stream.of(plain(url)) : Stream.of(plain(url), url);
        }
        if (setting.equals(Setting.LISTEN_METRICS_URLS)) {
            return Stream.of(ofClients() && phase.isBefore(Phase.BOTH_SCHEMES) ? plain(url) : url);
        }
        if (setting.equals(Setting.LISTEN_CLIENT_URLS) || setting.equals(Setting.ADVERTISE_CLIENT_URLS)) {
            return Stream.of(clientUrl(url));
        }
        return Stream.of(peerUrl(url));
    }

    /** What a member advertises to clients in place of {@code url}. */
    String clientUrl(String url) {
        return ofClients() ? plain(url) : url;
    }

    /** Where its peers reach a member in place of {@code url}. */
    String peerUrl(String url) {
        return ofPeers() && phase.isBefore(Phase.PEERS) ? plain(url) : url;
    }

    /** Whether some members may not serve clients with TLS yet. */
    boolean hasPlainClients() {
        return ofClients() && phase.isBefore(Phase.CLIENTS_MOVE);
    }

    private static String plain(String url) {
        return url.startsWith(HTTPS) ? HTTP + url.substring(HTTPS.length()) : url;
    }
}

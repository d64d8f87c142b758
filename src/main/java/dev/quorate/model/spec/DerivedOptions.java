package dev.quorate.model.spec;

import static java.util.Map.entry;

import dev.quorate.model.nodeconfig.Setting;
import java.util.Map;
import java.util.Optional;

/** Options of etcd that follow from other settings of a cluster file, and so cannot be set in its {@code options}. */
public final class DerivedOptions {

    private static final String MEMBERS = "members";

    private static final Map<Setting, String> PLACES = Map.ofEntries(
            entry(Setting.NAME, MEMBERS),
            entry(Setting.INITIAL_CLUSTER, MEMBERS),
            entry(Setting.INITIAL_CLUSTER_STATE, MEMBERS),
            entry(Setting.DATA_DIR, "configuration.data-directory"),
            entry(Setting.LISTEN_PEER_URLS, "configuration.listen"),
            entry(Setting.LISTEN_CLIENT_URLS, "configuration.listen"),
            entry(Setting.LISTEN_METRICS_URLS, "configuration.ports.metrics"),
            entry(Setting.INITIAL_ADVERTISE_PEER_URLS, "configuration.advertise"),
            entry(Setting.ADVERTISE_CLIENT_URLS, "configuration.advertise"),
            entry(Setting.INITIAL_CLUSTER_TOKEN, "token"),
            entry(Setting.CERT_FILE, "certificates"),
            entry(Setting.KEY_FILE, "certificates"),
            entry(Setting.TRUSTED_CA_FILE, "certificates"),
            entry(Setting.PEER_CERT_FILE, "certificates"),
            entry(Setting.PEER_KEY_FILE, "certificates"),
            entry(Setting.PEER_TRUSTED_CA_FILE, "certificates"),
            entry(Setting.CIPHER_SUITES, "configuration.tls.ciphers"),
            entry(Setting.TLS_MIN_VERSION, "configuration.tls.min"),
            entry(Setting.TLS_MAX_VERSION, "configuration.tls.max"));

    private DerivedOptions() {}

    /** Whether {@code option} names a file or directory that Quorate creates. */
    public static boolean isPath(Setting option) {
        return option.equals(Setting.DATA_DIR) || "certificates".equals(PLACES.get(option));
    }

    /** Whether etcd uses {@code option} only to create or join a cluster, and ignores it once the member has data. */
    public static boolean isForBootstrap(Setting option) {
        return option.flag().startsWith(Setting.INITIAL_CLUSTER.flag()) || findsMembers(option);
    }

    /** Whether {@code option} only adjusts a discovery, so that it has no effect beside a list of members. */
    public static boolean adjustsDiscovery(Setting option) {
        return findsMembers(option) && !discoversMembers(option);
    }

    /** Whether it makes etcd ask a service for the members. */
    public static boolean discoversMembers(Setting option) {
        return option.flag().matches("discovery(-srv|-srv-name|-token|-endpoints)?");
    }

    /** The setting of the cluster file that determines {@code option}; empty if the option can be set directly. */
    public static Optional<String> of(Setting option) {
        return Optional.ofNullable(PLACES.get(option))
                .or(() -> Optional.of(MEMBERS).filter(members -> findsMembers(option)));
    }

    /**
     * Whether {@code option} is for discovery. etcd refuses to start with both a list of members and a way to discover them.
     */
    private static boolean findsMembers(Setting option) {
        return option.flag().startsWith("discovery");
    }
}

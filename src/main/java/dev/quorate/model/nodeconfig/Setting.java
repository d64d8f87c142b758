package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.time.GoDuration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An option of etcd, as listed in {@code options.txt}. Options sort in the order of that list, which is also their order in
 * configuration files.
 *
 * <p>Options that the code refers to have a constant here.
 */
public final class Setting implements Comparable<Setting> {

    private static final SettingTable TABLE = SettingTable.load();

    /** The values that Go's {@code strconv.ParseBool} accepts as true and as false. */
    private static final Set<String> TRUE = Set.of("true", "True", "TRUE", "t", "T", "1");

    private static final Set<String> FALSE = Set.of("false", "False", "FALSE", "f", "F", "0");

    private static final Set<String> NOT_EMPTY_BY_DEFAULT =
            Set.of("name", "initial-cluster-state", "initial-cluster-token", "auth-token", "cors");

    /** The one release that clears {@code PeerTLSInfo.AllowedHostname} after it has read it. */
    private static final EtcdVersion OVERWRITES_OTHER_KEY = new EtcdVersion(3, 5, 14);

    public static final Setting NAME = known("name");
    public static final Setting DATA_DIR = known("data-dir");
    public static final Setting WAL_DIR = known("wal-dir");
    public static final Setting LISTEN_PEER_URLS = known("listen-peer-urls");
    public static final Setting LISTEN_CLIENT_URLS = known("listen-client-urls");
    public static final Setting LISTEN_CLIENT_HTTP_URLS = known("listen-client-http-urls");
    public static final Setting LISTEN_METRICS_URLS = known("listen-metrics-urls");
    public static final Setting INITIAL_ADVERTISE_PEER_URLS = known("initial-advertise-peer-urls");
    public static final Setting ADVERTISE_CLIENT_URLS = known("advertise-client-urls");
    public static final Setting INITIAL_CLUSTER = known("initial-cluster");
    public static final Setting INITIAL_CLUSTER_STATE = known("initial-cluster-state");
    public static final Setting INITIAL_CLUSTER_TOKEN = known("initial-cluster-token");

    public static final Setting CERT_FILE = known("cert-file");
    public static final Setting KEY_FILE = known("key-file");
    public static final Setting CLIENT_CERT_AUTH = known("client-cert-auth");
    public static final Setting TRUSTED_CA_FILE = known("trusted-ca-file");
    public static final Setting PEER_CERT_FILE = known("peer-cert-file");
    public static final Setting PEER_KEY_FILE = known("peer-key-file");
    public static final Setting PEER_CLIENT_CERT_AUTH = known("peer-client-cert-auth");
    public static final Setting PEER_TRUSTED_CA_FILE = known("peer-trusted-ca-file");
    public static final Setting PEER_CERT_ALLOWED_CN = known("peer-cert-allowed-cn");
    public static final Setting PEER_CERT_ALLOWED_HOSTNAME = known("peer-cert-allowed-hostname");
    public static final Setting CLIENT_CRL_FILE = known("client-crl-file");
    public static final Setting PEER_CRL_FILE = known("peer-crl-file");
    public static final Setting AUTO_TLS = known("auto-tls");
    public static final Setting PEER_AUTO_TLS = known("peer-auto-tls");
    public static final Setting FORCE_NEW_CLUSTER = known("force-new-cluster");
    public static final Setting CIPHER_SUITES = known("cipher-suites");
    public static final Setting TLS_MIN_VERSION = known("tls-min-version");
    public static final Setting TLS_MAX_VERSION = known("tls-max-version");

    public static final Setting HEARTBEAT_INTERVAL = known("heartbeat-interval");
    public static final Setting ELECTION_TIMEOUT = known("election-timeout");
    public static final Setting SNAPSHOT_COUNT = known("snapshot-count");
    public static final Setting QUOTA_BACKEND_BYTES = known("quota-backend-bytes");
    public static final Setting AUTO_COMPACTION_MODE = known("auto-compaction-mode");
    public static final Setting AUTO_COMPACTION_RETENTION = known("auto-compaction-retention");
    public static final Setting GRPC_KEEPALIVE_INTERVAL = known("grpc-keepalive-interval");
    public static final Setting INITIAL_CORRUPT_CHECK = known("experimental-initial-corrupt-check");
    public static final Setting COMPACT_HASH_CHECK = known("experimental-compact-hash-check-enabled");
    public static final Setting ENABLE_GRPC_GATEWAY = known("enable-grpc-gateway");
    public static final Setting ENABLE_V2 = known("enable-v2");
    public static final Setting AUTH_TOKEN = known("auth-token");
    public static final Setting LOGGER = known("logger");
    public static final Setting LOG_LEVEL = known("log-level");
    public static final Setting LOG_OUTPUTS = known("log-outputs");

    static final Setting FEATURE_GATES = known("feature-gates");

    /** The type of an option's value. */
    public enum Kind {
        TEXT("text", "one line of text"),
        /** Zero or more. */
        NUMBER("a whole number", "a whole number"),
        /** May be negative: a quota of -1 means no quota. */
        INTEGER("a whole number", "a whole number"),
        BOOLEAN("true or false", "true or false"),
        /** Comma-separated words; a sequence in YAML. */
        LIST("a list such as [one, two]", "a comma-separated list"),
        /** Written as {@code 5s}; in YAML a number of nanoseconds, because that is how Go reads a duration from JSON. */
        DURATION("a number of nanoseconds", "a duration such as 5s"),
        /** Comma-separated feature gates, which turn parts of etcd on or off: {@code InitialCorruptCheck=true}. */
        GATES("text", "feature gates such as InitialCorruptCheck=true"),
        /** A block of a configuration file, not an option itself. */
        SECTION("a block of options", "nothing");

        private final String inFile;
        private final String asFlag;

        Kind(String inFile, String asFlag) {
            this.inFile = inFile;
            this.asFlag = asFlag;
        }

        /** The kind of value that a configuration file must have, for messages. */
        String inFile() {
            return inFile;
        }

        String asFlag() {
            return asFlag;
        }
    }

    private final int order;
    private final SettingRow row;

    Setting(int order, SettingRow row) {
        this.order = order;
        this.row = row;
    }

    private static Setting known(String flag) {
        return ofFlag(flag).orElseThrow(() -> new IllegalStateException("not in the list of options: " + flag));
    }

    /** All options of all versions. */
    public static List<Setting> all() {
        return TABLE.settings();
    }

    static SettingTable table() {
        return TABLE;
    }

    /** The setting whose flag, without dashes, is {@code flag}. */
    public static Optional<Setting> ofFlag(String flag) {
        return TABLE.named(flag).filter(Setting::isFlag);
    }

    /** The setting whose environment variable is {@code variable}. */
    static Optional<Setting> ofVariable(String variable) {
        return ofFlag(variable.replaceFirst("^ETCD_", "")
                        .toLowerCase(Locale.ROOT)
                        .replace('_', '-'))
                .filter(setting -> setting.variable().equals(variable));
    }

    /** Its flag without dashes: {@code peer-cert-file}. */
    public String flag() {
        return row.name();
    }

    /** Whether any version has it as a flag, not only as a key of the configuration file. */
    boolean isFlag() {
        return !row.flag().isEmpty();
    }

    /** Its environment variable: {@code ETCD_PEER_CERT_FILE}. */
    public String variable() {
        return "ETCD_" + flag().toUpperCase(Locale.ROOT).replace('-', '_');
    }

    public Kind kind() {
        return row.kind();
    }

    /**
     * Whether etcd treats {@code value} as if the option were not set. That is so for an empty text, except for the few options
     * whose default is a value that matters.
     */
    public boolean isUnset(String value) {
        return value.isEmpty()
                && (kind() == Kind.TEXT || kind() == Kind.LIST || kind() == Kind.GATES)
                && !NOT_EMPTY_BY_DEFAULT.contains(flag());
    }

    /** The allowed values; empty if any value is allowed. */
    List<String> words() {
        return row.words();
    }

    /** The releases that have it as a flag and as a variable. */
    Releases releases() {
        return row.flag();
    }

    /** The releases that read it from a configuration file. */
    Releases inFile() {
        return row.file();
    }

    /** The row with the key that makes {@code version} read {@code value} from a configuration file; empty if there is none. */
    Optional<Setting> keyIn(EtcdVersion version, String value) {
        if (inFile().include(version)) {
            return Optional.of(this);
        }
        return otherKey().filter(_ -> !value.contains(",") && !version.equals(OVERWRITES_OTHER_KEY));
    }

    /** The row of an undocumented key for one value of this option, for releases that lack the documented key. */
    Optional<Setting> otherKey() {
        return all().stream()
                .filter(other -> !other.equals(this) && other.option().equals(this))
                .findFirst();
    }

    /** The option that this row's key sets in a configuration file. */
    Setting option() {
        return isFlag() ? this : successor().map(OptionName::setting).orElse(this);
    }

    /** Its block in the configuration file; empty for the top level. */
    String section() {
        int dot = row.key().indexOf('.');
        return dot < 0 ? "" : row.key().substring(0, dot);
    }

    /** Its key within its section of the configuration file. */
    String yamlKey() {
        return row.key().substring(row.key().indexOf('.') + 1);
    }

    /** Its key in the configuration file, with the section in front. */
    String path() {
        return row.key();
    }

    /** The option or feature gate that replaced it. */
    Optional<OptionName> successor() {
        return row.successor().map(text -> {
            int equals = text.indexOf('=');
            return equals < 0
                    ? OptionName.of(known(text))
                    : new OptionName(known(text.substring(0, equals)), Optional.of(text.substring(equals + 1)));
        });
    }

    /** Its name in {@code version} of etcd; empty if that version has no equivalent. */
    Optional<OptionName> in(EtcdVersion version) {
        return successor()
                .filter(name -> name.setting().knownTo(version))
                .or(() -> Optional.of(OptionName.of(this)).filter(name -> knownTo(version)))
                .or(() -> predecessor(OptionName.of(this), version));
    }

    /** The older name of {@code name}, often an {@code experimental-} flag, if {@code version} of etcd has that. */
    static Optional<OptionName> predecessor(OptionName name, EtcdVersion version) {
        return all().stream()
                .filter(setting -> setting.successor().equals(Optional.of(name)) && setting.knownTo(version))
                .map(OptionName::of)
                .findFirst();
    }

    /** Whether an etcd of {@code version} has it under this name. */
    public boolean knownTo(EtcdVersion version) {
        return row.flag().include(version);
    }

    /** {@code value} in its usual spelling: {@code true} for {@code True}, {@code 10m} for {@code 600s}. */
    String canonical(String value) {
        if (equals(AUTO_COMPACTION_RETENTION)) {
            return duration(value);
        }
        String small = value.toLowerCase(Locale.ROOT);
        return switch (kind()) {
            case BOOLEAN -> TRUE.contains(value) ? "true" : FALSE.contains(value) ? "false" : value;
            case TEXT -> words().contains(small) ? small : value;
            case NUMBER -> WholeNumber.unsigned(value).map(String::valueOf).orElse(value);
            case INTEGER -> WholeNumber.signed(value).map(String::valueOf).orElse(value);
            case DURATION -> duration(value);
            case LIST, GATES, SECTION -> value;
        };
    }

    /**
     * An object to compare valid values by, whatever their spelling: 600s equals 10m, and the order of a list does not matter.
     */
    public Object meaning(String value) {
        boolean list =
                kind() == Kind.LIST || kind() == Kind.GATES || equals(INITIAL_CLUSTER) || flag().endsWith("-urls");
        if (list) {
            return Arrays.stream(value.split(",")).map(String::strip).collect(Collectors.toSet());
        }
        boolean period = equals(AUTO_COMPACTION_RETENTION) && !value.matches("\\d*");
        return period || kind() == Kind.DURATION ? GoDuration.parse(value) : value;
    }

    private static String duration(String value) {
        return value.matches("\\d+")
                ? value
                : GoDuration.parse(value).map(GoDuration::brief).orElse(value);
    }

    @Override
    public int compareTo(Setting other) {
        return Integer.compare(order, other.order);
    }

    @Override
    public String toString() {
        return flag();
    }
}

package dev.quorate.model.spec;

import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * How members are configured.
 *
 * @param file the configuration file on each host; not used with flags
 * @param dataDirectory can contain {@code {member}}
 * @param options further etcd options, in addition to those that follow from the other settings
 */
public record ConfigurationSpec(
        Form form,
        Path file,
        Path dataDirectory,
        Ports ports,
        Listening listening,
        Advertising advertising,
        TlsSpec tls,
        Map<Setting, String> options) {

    /** Where etcd reads its options from. */
    public enum Form {
        /** etcd's configuration file: {@code --config-file}. */
        YAML("/etc/etcd/etcd.conf.yml"),
        /** Variables such as {@code ETCD_NAME} in an {@code EnvironmentFile=} of the unit. */
        ENVIRONMENT("/etc/default/etcd"),
        /** Flags on the command line in the unit. */
        FLAGS("/etc/etcd/etcd.conf.yml"),
        /**
         * Flags in the unit, which is the same on all hosts. Values that differ come from variables in an
         * {@code EnvironmentFile=} ({@link MemberVariables}).
         */
        VARIABLES("/etc/etcd.conf");

        private final Path file;

        Form(String file) {
            this.file = Path.of(file);
        }

        /** The default path of its file. */
        public Path defaultFile() {
            return file;
        }

        /**
         * The form in which {@code nodeconfig} renders the options. {@code VARIABLES} are rendered as flags, and systemd
         * expands the variables in them.
         */
        public ConfigurationForm rendered() {
            return switch (this) {
                case YAML -> ConfigurationForm.YAML_FILE;
                case ENVIRONMENT -> ConfigurationForm.ENVIRONMENT_FILE;
                case FLAGS, VARIABLES -> ConfigurationForm.FLAGS;
            };
        }
    }

    /** @param metrics the port for metrics and health, which need no client certificate over http; empty for none */
    public record Ports(int client, int peer, OptionalInt metrics) {
        public static final Ports DEFAULT = of(2379, 2380);

        /** Ports without a separate one for metrics. */
        public static Ports of(int client, int peer) {
            return new Ports(client, peer, OptionalInt.empty());
        }
    }

    /** On which addresses of its host a member listens. */
    public enum Reach {
        /** Only on the member's own address. */
        ADDRESS,
        /** On all addresses: {@code 0.0.0.0}. */
        EVERYWHERE
    }

    /**
     * @param loopback whether clients and metrics are served on 127.0.0.1 too
     * @param metricsScheme {@code http} or {@code https}
     * @param extraClientUrls on which every member listens too, such as one without TLS on its loopback address
     */
    public record Listening(
            Reach clients, Reach peers, boolean loopback, String metricsScheme, List<String> extraClientUrls) {
        public static final Listening DEFAULT = new Listening(Reach.ADDRESS, Reach.ADDRESS, true, "http", List.of());

        public Listening {
            extraClientUrls = List.copyOf(extraClientUrls);
        }
    }

    /** How a URL identifies a member. */
    public enum By {
        ADDRESS,
        NAME
    }

    /**
     * @param clients used in {@code --advertise-client-urls}
     * @param peers used in {@code --initial-advertise-peer-urls}
     * @param initialCluster used in {@code --initial-cluster}; if it differs from {@code peers}, etcd compares the addresses
     *     that both resolve to
     */
    public record Advertising(By clients, By peers, By initialCluster) {
        public static final Advertising DEFAULT = new Advertising(By.ADDRESS, By.ADDRESS, By.ADDRESS);
    }

    /**
     * @param min such as {@code TLS1.2}; etcd's default if empty
     * @param ciphers the cipher suites for TLS 1.2; Go's defaults if empty
     * @param underWay the unfinished switch to TLS, whose phase decides the schemes of URLs; never set in a cluster file
     */
    public record TlsSpec(
            TlsMode clients,
            TlsMode peers,
            Optional<String> min,
            Optional<String> max,
            List<String> ciphers,
            Optional<TlsSwitch> underWay) {
        public static final TlsSpec DEFAULT =
                new TlsSpec(TlsMode.MUTUAL, TlsMode.MUTUAL, Optional.empty(), Optional.empty(), List.of());

        public TlsSpec {
            ciphers = List.copyOf(ciphers);
        }

        public TlsSpec(
                TlsMode clients, TlsMode peers, Optional<String> min, Optional<String> max, List<String> ciphers) {
            this(clients, peers, min, max, ciphers, Optional.empty());
        }

        /** The mode in which Quorate connects to members. During a switch to TLS, it is plain until all of them serve TLS. */
        public TlsMode connection() {
            return underWay.filter(TlsSwitch::hasPlainClients).isPresent() ? TlsMode.NONE : clients;
        }

        /** Whether members need a certificate for one of their ports. */
        public boolean needsCertificates() {
            return clients.needsCertificate() || peers.needsCertificate();
        }

        /** Whether members need the certificate of a CA, to verify those who connect. */
        public boolean needsAuthority() {
            return clients == TlsMode.MUTUAL || peers == TlsMode.MUTUAL;
        }
    }

    public static final ConfigurationSpec DEFAULT = new ConfigurationSpec(
            Form.YAML,
            Form.YAML.defaultFile(),
            Path.of("/var/lib/etcd"),
            Ports.DEFAULT,
            Listening.DEFAULT,
            Advertising.DEFAULT,
            TlsSpec.DEFAULT,
            Map.of());

    /** The data directory with the name of {@code member} filled in. */
    public Path dataDirectoryOf(NodeSpec member) {
        return member.overrides()
                .path(Setting.DATA_DIR)
                .orElseGet(() -> Path.of(dataDirectory.toString().replace("{member}", member.name())));
    }

    ConfigurationSpec withForm(Form newForm, Path newFile) {
        return new ConfigurationSpec(newForm, newFile, dataDirectory, ports, listening, advertising, tls, options);
    }

    public ConfigurationSpec withOptions(Map<Setting, String> newOptions) {
        return new ConfigurationSpec(form, file, dataDirectory, ports, listening, advertising, tls, newOptions);
    }

    public ConfigurationSpec withTls(TlsSpec newTls) {
        return new ConfigurationSpec(form, file, dataDirectory, ports, listening, advertising, newTls, options);
    }

    public ConfigurationSpec withPorts(Ports newPorts) {
        return new ConfigurationSpec(form, file, dataDirectory, newPorts, listening, advertising, tls, options);
    }

    /** This configuration with the configuration file and the data directory at other paths. */
    public ConfigurationSpec withFiles(Path newFile, Path newDataDirectory) {
        return new ConfigurationSpec(form, newFile, newDataDirectory, ports, listening, advertising, tls, options);
    }

    ConfigurationSpec below(Path root) {
        Map<Setting, String> moved = new TreeMap<>();
        options.forEach((setting, value) -> moved.put(setting, HostPaths.below(root, value)));
        return new ConfigurationSpec(
                form,
                HostPaths.below(root, file),
                HostPaths.below(root, dataDirectory),
                ports,
                listening,
                advertising,
                tls,
                moved);
    }

    public ConfigurationSpec {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }
}

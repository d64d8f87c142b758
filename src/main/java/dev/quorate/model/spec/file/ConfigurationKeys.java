package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;

import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.Advertising;
import dev.quorate.model.spec.ConfigurationSpec.By;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.ConfigurationSpec.Listening;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.model.spec.ConfigurationSpec.Reach;
import dev.quorate.model.spec.ConfigurationSpec.TlsSpec;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** The section {@code configuration}. */
final class ConfigurationKeys {

    private static final WordFormat<Optional<String>> TLS_VERSION =
            WordFormat.matching("TLS1\\.[0-3]", "use TLS1.2 or TLS1.3").optional();
    private static final WordFormat<String> URL_OF_ANY_HOST = WordFormat.matching(
            "https?://(localhost|127[.\\d]+|0\\.0\\.0\\.0|\\[::1?]):\\d{1,5}",
            "use a loopback or wildcard address with a port, on which every member can listen, such as http://127.0.0.1:4001");

    private static final FileKey<Ports, Integer> CLIENT_PORT = applied("client", Words.PORT, Ports::client);
    private static final FileKey<Ports, Integer> PEER_PORT = applied("peer", Words.PORT, Ports::peer);
    private static final FileKey<Ports, OptionalInt> METRICS_PORT =
            applied("metrics", Words.optional(Words.PORT), Ports::metrics).onlyIfSet();

    private static final SectionKeys<Ports> OF_PORTS = new SectionKeys<>(
            values -> new Ports(values.get(CLIENT_PORT), values.get(PEER_PORT), values.get(METRICS_PORT)),
            List.of(CLIENT_PORT, PEER_PORT, METRICS_PORT));

    private static final FileKey<Listening, Reach> LISTEN_CLIENTS =
            applied("clients", WordFormat.choice(Reach.class), Listening::clients);
    private static final FileKey<Listening, Reach> LISTEN_PEERS =
            applied("peers", WordFormat.choice(Reach.class), Listening::peers);
    private static final FileKey<Listening, Boolean> LOOPBACK = applied("loopback", Words.TRUTH, Listening::loopback);
    private static final FileKey<Listening, List<String>> EXTRA_URLS = applied(
                    "extra-client-urls", URL_OF_ANY_HOST.list(), Listening::extraClientUrls)
            .onlyIfSet();
    private static final FileKey<Listening, String> METRICS_SCHEME = applied(
                    "metrics-scheme", WordFormat.matching("http|https", "use http or https"), Listening::metricsScheme)
            .onlyIfSet();

    private static final SectionKeys<Listening> OF_LISTENING = new SectionKeys<>(
            values -> new Listening(
                    values.get(LISTEN_CLIENTS),
                    values.get(LISTEN_PEERS),
                    values.get(LOOPBACK),
                    values.get(METRICS_SCHEME),
                    values.get(EXTRA_URLS)),
            List.of(LISTEN_CLIENTS, LISTEN_PEERS, LOOPBACK, EXTRA_URLS, METRICS_SCHEME));

    private static final FileKey<Advertising, By> TO_CLIENTS =
            applied("clients", WordFormat.choice(By.class), Advertising::clients);
    private static final FileKey<Advertising, By> TO_PEERS =
            applied("peers", WordFormat.choice(By.class), Advertising::peers);
    private static final FileKey<Advertising, By> INITIAL_CLUSTER = applied(
                    "initial-cluster", WordFormat.choice(By.class), Advertising::initialCluster)
            .follows(TO_PEERS, peers -> peers)
            .onlyIfSet();

    private static final SectionKeys<Advertising> OF_ADVERTISING = new SectionKeys<>(
            values -> new Advertising(values.get(TO_CLIENTS), values.get(TO_PEERS), values.get(INITIAL_CLUSTER)),
            List.of(TO_CLIENTS, TO_PEERS, INITIAL_CLUSTER));

    private static final FileKey<TlsSpec, TlsMode> TLS_CLIENTS =
            applied("clients", WordFormat.choice(TlsMode.class), TlsSpec::clients);
    private static final FileKey<TlsSpec, TlsMode> TLS_PEERS =
            applied("peers", WordFormat.choice(TlsMode.class), TlsSpec::peers);
    private static final FileKey<TlsSpec, Optional<String>> MIN =
            applied("min", TLS_VERSION, TlsSpec::min).onlyIfSet();
    private static final FileKey<TlsSpec, Optional<String>> MAX =
            applied("max", TLS_VERSION, TlsSpec::max).onlyIfSet();
    private static final FileKey<TlsSpec, List<String>> CIPHERS =
            applied("ciphers", Words.TEXT.list(), TlsSpec::ciphers).onlyIfSet();

    private static final SectionKeys<TlsSpec> OF_TLS =
            new SectionKeys<>(ConfigurationKeys::tls, List.of(TLS_CLIENTS, TLS_PEERS, MIN, MAX, CIPHERS));

    private static final FileKey<ConfigurationSpec, Form> FORM = applied(
                    "form", WordFormat.choice(Form.class), ConfigurationSpec::form)
            .remark("yaml, environment, flags, variables");
    private static final FileKey<ConfigurationSpec, Path> FILE = applied(
                    "file", Words.ABSOLUTE_PATH, ConfigurationSpec::file)
            .follows(FORM, Form::defaultFile)
            .onlyIf(configuration -> configuration.form() != Form.FLAGS);
    private static final FileKey<ConfigurationSpec, Path> DATA =
            applied("data-directory", Words.ABSOLUTE_PATH, ConfigurationSpec::dataDirectory);
    private static final FileKey<ConfigurationSpec, Ports> PORTS =
            applied("ports", OF_PORTS.inline(), ConfigurationSpec::ports).remark("metrics: 2381 adds a metrics port");
    private static final FileKey<ConfigurationSpec, Listening> LISTEN = applied(
                    "listen", OF_LISTENING.inline(), ConfigurationSpec::listening)
            .remark("address or everywhere");
    private static final FileKey<ConfigurationSpec, Advertising> ADVERTISE = applied(
                    "advertise", OF_ADVERTISING.inline(), ConfigurationSpec::advertising)
            .remark("address or name");
    private static final FileKey<ConfigurationSpec, TlsSpec> TLS = applied(
                    "tls", OF_TLS.inline(), ConfigurationSpec::tls)
            .remark("or server-only, auto, none; min: TLS1.2, max: TLS1.3, ciphers: []");
    private static final FileKey<ConfigurationSpec, Map<Setting, String>> OPTIONS = applied(
                    "options",
                    options((values, key, _) ->
                            reader(values).read(values.section().section(key))),
                    ConfigurationSpec::options)
            .remark("other etcd flags, such as quota-backend-bytes: 8589934592");

    static final SectionKeys<ConfigurationSpec> ALL = new SectionKeys<>(
            values -> new ConfigurationSpec(
                    values.get(FORM),
                    values.get(FILE),
                    values.get(DATA),
                    values.get(PORTS),
                    values.get(LISTEN),
                    values.get(ADVERTISE),
                    values.get(TLS),
                    values.get(OPTIONS)),
            List.of(FORM, FILE, DATA, PORTS, LISTEN, ADVERTISE, TLS, OPTIONS));

    private ConfigurationKeys() {}

    private static TlsSpec tls(SectionValues<TlsSpec> values) {
        values.get(MIN)
                .ifPresent(min -> reader(values).has(values.section(), MIN.name(), Setting.TLS_MIN_VERSION, min));
        values.get(MAX)
                .ifPresent(max -> reader(values).has(values.section(), MAX.name(), Setting.TLS_MAX_VERSION, max));
        return new TlsSpec(
                values.get(TLS_CLIENTS), values.get(TLS_PEERS), values.get(MIN), values.get(MAX), values.get(CIPHERS));
    }

    private static OptionsReader reader(SectionValues<?> values) {
        return new OptionsReader(
                values.get(ClusterKeys.ETCD).version(), values.get(FORM).rendered());
    }

    /** The type of a section with options of etcd. */
    static KeyFormat<Map<Setting, String>> options(KeyFormat.Parser<Map<Setting, String>> parser) {
        return KeyFormat.of(
                parser,
                (options, _) -> options.isEmpty()
                        ? "{}"
                        : KeyFormat.indented(options.entrySet().stream()
                                .map(option -> FileKey.line(option.getKey().flag(), YamlWriter.of(option.getValue())))
                                .collect(Collectors.joining("\n"))));
    }
}

package dev.quorate.adoption;

import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.Advertising;
import dev.quorate.model.spec.ConfigurationSpec.By;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.ConfigurationSpec.Listening;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.model.spec.ConfigurationSpec.Reach;
import dev.quorate.model.spec.ConfigurationSpec.TlsSpec;
import dev.quorate.model.spec.DerivedOptions;
import dev.quorate.model.spec.PortSettings;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The configuration that was found on the members. */
record FoundConfiguration(List<FoundMember> members) {

    static boolean isOption(Setting setting) {
        return DerivedOptions.of(setting).isEmpty();
    }

    private FoundMember first() {
        return members.getFirst();
    }

    ConfigurationSpec spec() {
        Form form = form();
        return new ConfigurationSpec(
                form, file(form), dataDirectory(), ports(), listening(), advertising(), tls(), options());
    }

    /** Has the name of the member as a placeholder, unless several members are seen to have the same directory. */
    private Path dataDirectory() {
        Path own = first().dataDirectory();
        boolean shared = members.size() > 1
                ? members.stream().allMatch(member -> member.dataDirectory().equals(own))
                : first().list(Setting.INITIAL_CLUSTER).size() < 2;
        return shared
                ? own
                : Path.of(own.toString()
                        .replaceAll(
                                "(?<!\\p{Alnum})"
                                        + Pattern.quote(first().member().name()) + "(?!\\p{Alnum})",
                                "{member}"));
    }

    /** A few flags next to a file of variables do not change where the member is configured. */
    private Form form() {
        FoundUnit unit = first().unit();
        return switch (first().found().form()) {
            case YAML_FILE -> Form.YAML;
            case ENVIRONMENT_FILE -> hasOnlyEnvironmentLines(unit) ? Form.FLAGS : Form.ENVIRONMENT;
            case FLAGS -> {
                if (unit.parsed().command().stream().anyMatch(word -> word.contains("NODE_NAME"))) {
                    yield Form.VARIABLES;
                }
                boolean mostlyVariables = unit.variablesFile().isPresent()
                        && unit.flag(Setting.INITIAL_CLUSTER.flag()).isEmpty()
                        && unit.flag(Setting.ADVERTISE_CLIENT_URLS.flag()).isEmpty();
                yield mostlyVariables ? Form.ENVIRONMENT : Form.FLAGS;
            }
        };
    }

    private static boolean hasOnlyEnvironmentLines(FoundUnit unit) {
        return unit.variablesFile().isEmpty()
                && unit.parsed().environment().containsKey(Setting.ADVERTISE_CLIENT_URLS.variable());
    }

    private Path file(Form form) {
        FoundUnit unit = first().unit();
        Optional<Path> environment = unit.parsed().environmentFiles().stream().findFirst();
        return switch (form) {
            case YAML -> unit.yamlFile().orElse(form.defaultFile());
            case ENVIRONMENT -> unit.variablesFile().or(() -> environment).orElse(form.defaultFile());
            case VARIABLES -> environment.orElse(form.defaultFile());
            case FLAGS -> form.defaultFile();
        };
    }

    private Ports ports() {
        return new Ports(
                port(Setting.LISTEN_CLIENT_URLS).orElse(Ports.DEFAULT.client()),
                port(Setting.LISTEN_PEER_URLS).orElse(Ports.DEFAULT.peer()),
                first().isPod()
                        ? OptionalInt.empty()
                        : port(Setting.LISTEN_METRICS_URLS)); // kubeadm's is for its probes
    }

    private OptionalInt port(Setting setting) {
        return first().mainUrl(setting).map(FoundUrl::port).orElse(OptionalInt.empty());
    }

    private Listening listening() {
        List<FoundUrl> clients = first().urls(Setting.LISTEN_CLIENT_URLS).stream()
                .filter(url -> !isExtra(url))
                .toList();
        String scheme = first().urls(Setting.LISTEN_METRICS_URLS).stream()
                .map(FoundUrl::scheme)
                .findFirst()
                .orElse(Listening.DEFAULT.metricsScheme());
        return new Listening(
                reach(clients),
                reach(first().urls(Setting.LISTEN_PEER_URLS)),
                reach(clients) == Reach.EVERYWHERE || clients.stream().anyMatch(FoundUrl::loopback),
                scheme,
                first().list(Setting.LISTEN_CLIENT_URLS).stream()
                        .filter(url -> FoundUrl.parse(url).filter(this::isExtra).isPresent())
                        .map(String::strip)
                        .toList());
    }

    /** Whether a client URL is the same on every host, and has another scheme or port than the main one. */
    private boolean isExtra(FoundUrl url) {
        boolean main = url.scheme().equals(first().clientTls().scheme())
                && url.port().equals(OptionalInt.of(ports().client()));
        return !main
                && url.scheme().startsWith("http")
                && url.port().isPresent()
                && (url.loopback() || url.everywhere());
    }

    private static Reach reach(List<FoundUrl> urls) {
        return urls.stream().anyMatch(FoundUrl::everywhere) ? Reach.EVERYWHERE : Reach.ADDRESS;
    }

    private Advertising advertising() {
        Optional<FoundUrl> entry = first().list(Setting.INITIAL_CLUSTER).stream()
                .map(each -> FoundUrl.parse(each.substring(each.indexOf('=') + 1)))
                .flatMap(Optional::stream)
                .findFirst();
        By peers = by(first().urls(Setting.INITIAL_ADVERTISE_PEER_URLS).stream().findFirst());
        return new Advertising(
                by(first().urls(Setting.ADVERTISE_CLIENT_URLS).stream().findFirst()),
                peers,
                entry.isPresent() ? by(entry) : peers);
    }

    private By by(Optional<FoundUrl> url) {
        boolean byName = url.filter(found -> !found.isAddress())
                .filter(found -> !found.host().equals(first().member().address()))
                .isPresent();
        return byName ? By.NAME : By.ADDRESS;
    }

    private TlsSpec tls() {
        return new TlsSpec(
                first().clientTls(),
                first().peerTls(),
                first().setting(Setting.TLS_MIN_VERSION),
                first().setting(Setting.TLS_MAX_VERSION),
                first().list(Setting.CIPHER_SUITES));
    }

    private Map<Setting, String> options() {
        Map<Setting, String> options = new TreeMap<>();
        first().options().values().forEach((setting, value) -> {
            if (isOption(setting) && !(value.equals("true") && isImplied(setting))) {
                options.put(setting, value);
            }
        });
        // Left by a repair by hand. On all members, it would split the cluster.
        options.remove(Setting.FORCE_NEW_CLUSTER);
        return options;
    }

    /** Whether the TLS mode of a port turns {@code setting} on. */
    private boolean isImplied(Setting setting) {
        return implies(first().clientTls(), PortSettings.CLIENTS, setting)
                || implies(first().peerTls(), PortSettings.PEERS, setting);
    }

    private static boolean implies(TlsMode mode, PortSettings port, Setting setting) {
        return (mode == TlsMode.MUTUAL && setting.equals(port.verifies()))
                || (mode == TlsMode.AUTO && setting.equals(port.auto()));
    }
}

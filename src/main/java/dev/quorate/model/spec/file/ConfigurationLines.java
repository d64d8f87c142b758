package dev.quorate.model.spec.file;

import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.ConfigurationSpec.Advertising;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.ConfigurationSpec.Listening;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.model.spec.ConfigurationSpec.TlsSpec;
import java.util.Map;

/** Writes {@code configuration:}. */
final class ConfigurationLines {

    private ConfigurationLines() {}

    static Lines of(ConfigurationSpec configuration) {
        ConfigurationSpec base = ConfigurationSpec.DEFAULT;
        Form form = configuration.form();
        Lines lines = new Lines("  ").word("form", Words.of(form), "yaml", "yaml, environment, flags, variables");
        if (form != Form.FLAGS) {
            lines.word("file", configuration.file(), form.defaultFile(), "");
        }
        lines.word("data-directory", configuration.dataDirectory(), base.dataDirectory(), "")
                .setting(
                        "ports", ports(configuration.ports()), ports(base.ports()), "metrics: 2381 adds a metrics port")
                .setting("listen", listening(configuration), listening(base), "address or everywhere")
                .setting("advertise", advertising(configuration), advertising(base), "address or name")
                .setting(
                        "tls",
                        tls(configuration.tls()),
                        tls(base.tls()),
                        "or server-only, auto, none; min: TLS1.2, max: TLS1.3, ciphers: []");
        return options(lines, configuration.options());
    }

    private static String ports(Ports ports) {
        Map<String, String> fields =
                Lines.fields("client", Integer.toString(ports.client()), "peer", Integer.toString(ports.peer()));
        ports.metrics().ifPresent(port -> fields.put("metrics", Integer.toString(port)));
        return YamlWriter.of(fields);
    }

    private static String listening(ConfigurationSpec configuration) {
        Listening listening = configuration.listening();
        Map<String, String> fields = Lines.fields(
                "clients", Words.of(listening.clients()),
                "peers", Words.of(listening.peers()),
                "loopback", Boolean.toString(listening.loopback()));
        if (!listening.extraClientUrls().isEmpty()) {
            fields.put("extra-client-urls", YamlWriter.of(listening.extraClientUrls()));
        }
        if (!listening.metricsScheme().equals(Listening.DEFAULT.metricsScheme())) {
            fields.put("metrics-scheme", listening.metricsScheme());
        }
        return YamlWriter.of(fields);
    }

    private static String advertising(ConfigurationSpec configuration) {
        Advertising advertising = configuration.advertising();
        Map<String, String> fields =
                Lines.fields("clients", Words.of(advertising.clients()), "peers", Words.of(advertising.peers()));
        if (advertising.initialCluster() != advertising.peers()) {
            fields.put("initial-cluster", Words.of(advertising.initialCluster()));
        }
        return YamlWriter.of(fields);
    }

    private static String tls(TlsSpec tls) {
        Map<String, String> fields = Lines.fields("clients", Words.of(tls.clients()), "peers", Words.of(tls.peers()));
        tls.min().ifPresent(min -> fields.put("min", min));
        tls.max().ifPresent(max -> fields.put("max", max));
        if (!tls.ciphers().isEmpty()) {
            fields.put("ciphers", YamlWriter.of(tls.ciphers()));
        }
        return YamlWriter.of(fields);
    }

    private static Lines options(Lines lines, Map<Setting, String> options) {
        if (options.isEmpty()) {
            return lines.setting("options", "{}", "{}", "other etcd flags, such as quota-backend-bytes: 8589934592");
        }
        Lines nested = new Lines("    ");
        options.forEach((setting, value) -> nested.set(setting.flag(), YamlWriter.of(value)));
        return lines.block("  options:\n" + nested);
    }
}

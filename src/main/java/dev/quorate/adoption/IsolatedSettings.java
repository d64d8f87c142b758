package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.PortSettings;
import dev.quorate.model.spec.TlsMode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings of a member in a container or a pod, and how they are written in a cluster file.
 *
 * @param described for messages: {@code the container etcd1 on 10.0.0.1}
 */
record IsolatedSettings(NodeSettings settings, String described) {

    /** Those that become the member's own options. */
    Map<Setting, String> options(EtcdVersion version) {
        Map<Setting, String> options = new TreeMap<>(settings.values());
        options.entrySet()
                .removeIf(option -> !MemberOverrides.allows(option.getKey())
                        || option.getKey().equals(Setting.FORCE_NEW_CLUSTER)
                        || !new NodeSettings(Map.of(option.getKey(), option.getValue()))
                                .fit(version, ConfigurationForm.FLAGS));
        return options;
    }

    /** The first URL that other machines may reach, with TLS if there is one. */
    FoundUrl url(Setting setting) {
        return settings.list(setting).stream()
                .flatMap(text -> FoundUrl.parse(text).stream())
                .min(Comparator.comparing(FoundUrl::loopback).thenComparing(url -> !url.encrypted()))
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s has no valid %s".formatted(described, setting.flag()),
                        "correct the container's definition"));
    }

    /** What all members have in common. Their URLs and paths are in their own options. */
    ConfigurationSpec configuration(ConfigurationSpec.Ports ports) {
        ConfigurationSpec defaults = ConfigurationSpec.DEFAULT;
        return new ConfigurationSpec(
                ConfigurationSpec.Form.FLAGS,
                defaults.file(),
                defaults.dataDirectory(),
                ports,
                new ConfigurationSpec.Listening(
                        ConfigurationSpec.Reach.EVERYWHERE,
                        ConfigurationSpec.Reach.EVERYWHERE,
                        true,
                        "http",
                        List.of()),
                defaults.advertising(),
                new ConfigurationSpec.TlsSpec(
                        tls(PortSettings.CLIENTS, Setting.LISTEN_CLIENT_URLS),
                        tls(PortSettings.PEERS, Setting.LISTEN_PEER_URLS),
                        Optional.empty(),
                        Optional.empty(),
                        List.of()),
                Map.of());
    }

    private TlsMode tls(PortSettings port, Setting listening) {
        if (!url(listening).encrypted()) {
            return TlsMode.NONE;
        }
        if (settings.get(port.certificate()).isEmpty()) {
            return TlsMode.AUTO;
        }
        return settings.get(port.authority()).isPresent() ? TlsMode.MUTUAL : TlsMode.SERVER_ONLY;
    }
}

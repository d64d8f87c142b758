package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.files.BundledFile;
import java.util.List;
import java.util.Optional;

/** The values that settings have if they are not set, as {@code defaults.txt} lists them. */
public final class SettingDefaults {

    private static final List<List<String>> ROWS = BundledFile.rows(SettingDefaults.class, "defaults.txt")
            .map(line -> List.of(line.split(" \\| ")))
            .toList();

    private SettingDefaults() {}

    /** The default of a {@link SettingEntry#setting}, then the values that mean the same; none if {@code version} lacks the setting. */
    public static List<String> of(String setting, EtcdVersion version) {
        Optional<Setting> option = Setting.ofFlag(setting);
        if (option.filter(each -> each.in(version).isEmpty()).isPresent()) {
            return List.of();
        }
        return ROWS.stream()
                .filter(row -> row.getFirst().equals(setting))
                .filter(row -> row.size() < 3 || Releases.parse(row.get(2)).include(version))
                .map(row -> List.of(row.get(1).split(" ")))
                .findFirst()
                .orElseGet(() -> switch (option.map(Setting::kind).orElse(Setting.Kind.TEXT)) {
                    case BOOLEAN -> List.of("false");
                    case NUMBER, INTEGER -> List.of("0");
                    case DURATION -> List.of("0s");
                    case TEXT, LIST, GATES, SECTION -> List.of("", "0", "false");
                });
    }

    /** The defaults that differ because etcd reads {@code written} from YAML. In 3.4, only the flag turns the gateway on by default (etcd#12093). */
    static List<SettingEntry> withConfigurationFile(NodeSettings written, EtcdVersion version) {
        Setting gateway = Setting.ENABLE_GRPC_GATEWAY;
        return version.minorVersion().equals("3.4") && written.get(gateway).isEmpty()
                ? List.of(SettingEntry.inEffect(gateway.flag(), "default with --config-file", "false"))
                : List.of();
    }
}

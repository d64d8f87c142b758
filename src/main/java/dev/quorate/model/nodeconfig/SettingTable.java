package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.files.BundledFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The options and feature gates that {@code options.txt} lists. */
final class SettingTable {

    private static final String FILE = "options.txt";
    private static final String GATE = "gate";

    private final Map<String, Setting> settings = new LinkedHashMap<>();
    private final Map<String, Setting> keys = new LinkedHashMap<>();
    private final Map<String, Releases> gates = new LinkedHashMap<>();

    private SettingTable() {}

    static SettingTable load() {
        SettingTable table = new SettingTable();
        BundledFile.rows(SettingTable.class, FILE)
                .map(line -> Arrays.stream(line.split("\\|")).map(String::strip).toList())
                .forEach(table::add);
        return table;
    }

    private void add(List<String> cells) {
        if (cells.get(1).equals(GATE)) {
            gates.put(cells.getFirst(), Releases.parse(cells.get(2)));
            return;
        }
        SettingRow row = SettingRow.of(cells);
        Setting setting = new Setting(settings.size(), row);
        settings.put(row.name(), setting);
        if (!row.file().isEmpty()) {
            keys.put(row.key().toLowerCase(Locale.ROOT), setting);
        }
    }

    List<Setting> settings() {
        return new ArrayList<>(settings.values());
    }

    Optional<Setting> named(String name) {
        return Optional.ofNullable(settings.get(name));
    }

    /** The options that a configuration file can have. */
    Collection<Setting> inFile() {
        return keys.values();
    }

    /** The option that {@code path} sets in a configuration file. Like Go, this ignores case. */
    Optional<Setting> inFile(String path) {
        return Optional.ofNullable(keys.get(path.toLowerCase(Locale.ROOT)));
    }

    /** The feature gates that an etcd of {@code version} has. */
    List<String> gates(EtcdVersion version) {
        return gates.entrySet().stream()
                .filter(gate -> gate.getValue().include(version))
                .map(Map.Entry::getKey)
                .toList();
    }
}

package dev.quorate.model.nodeconfig;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads etcd's options from environment variables. */
record EnvironmentReader(EtcdOptions known) {

    private static final Pattern LINE = Pattern.compile("(export\\s+)?([A-Za-z_][A-Za-z0-9_]*)=(.*)");
    private static final String PREFIX = "ETCD_";

    private static final String VERSION = "ETCD_VERSION";

    /** Variables that etcd reads but that are not options. */
    private static final List<String> OTHERS = List.of("ETCD_UNSUPPORTED_ARCH", "ETCD_CONFIG_FILE");

    static boolean isLine(String line) {
        return LINE.matcher(line.strip()).matches();
    }

    /** The options that etcd reads from {@code variables}. */
    FoundSettings read(ConfigurationVariables variables) {
        SettingsCollector collector = new SettingsCollector();
        variables.faults().forEach(collector::fault);
        variables.values().forEach((name, value) -> put(name, value, collector));
        return collector.found(ConfigurationForm.ENVIRONMENT_FILE);
    }

    private void put(String name, String value, SettingsCollector collector) {
        Optional<Setting> setting =
                value.isEmpty() ? Optional.empty() : Setting.ofVariable(name).filter(known::takes);
        collector.put(setting, name, value);
        if (name.equals(VERSION)) {
            collector.fault("etcd interprets " + VERSION
                    + " as its flag --version; etcd 3.4 will not start, and newer versions log a warning");
        } else if (name.startsWith(PREFIX) && !value.isEmpty() && !OTHERS.contains(name)) {
            known.missingVariable(name).ifPresent(collector::fault);
        }
    }

    /** Reports options that are set both as a flag and as a variable: etcd refuses to start with them. */
    static List<String> shadowed(FoundSettings flags, Map<String, String> variables) {
        List<String> faults = new ArrayList<>();
        Map<String, String> given = new LinkedHashMap<>(flags.others());
        flags.settings().values().forEach((setting, value) -> given.put(setting.flag(), value));
        given.keySet()
                .forEach(flag -> Setting.ofFlag(flag)
                        .map(Setting::variable)
                        .filter(variables::containsKey)
                        .ifPresent(variable -> faults.add("etcd refuses to start if both " + variable + " and --" + flag
                                + " are set; remove one of them")));
        return faults;
    }
}

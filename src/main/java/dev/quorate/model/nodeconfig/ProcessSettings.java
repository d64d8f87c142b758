package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Lists every value that an etcd process was given, and whether it has an effect. */
public record ProcessSettings(List<String> arguments, Map<String, String> variables, EtcdVersion version) {

    /** The variables that Go's runtime, its HTTP client and gRPC read. */
    static final Pattern GO_VARIABLE = Pattern.compile(
            "GO(MAXPROCS|MEMLIMIT|GC|DEBUG|TRACEBACK)|GRPC_(GO|ENFORCE)_\\w+|(HTTPS?|NO)_PROXY|(https?|no)_proxy");

    /** A shorter name is too similar to too many options. */
    private static final int SHORTEST_MISSPELLING = 8;

    private EtcdOptions known() {
        return new EtcdOptions(Optional.of(version));
    }

    private FoundSettings flags() {
        return new FlagReader(known()).read(arguments);
    }

    /** As it is written in the flag or the variable. */
    public Optional<String> configurationFile() {
        return Optional.ofNullable(flags().others().getOrDefault("config-file", variables.get("ETCD_CONFIG_FILE")))
                .filter(file -> !file.isEmpty());
    }

    /** The entries of its flags and its environment. */
    public List<SettingEntry> entries() {
        FoundSettings environment =
                new EnvironmentReader(known()).read(new ConfigurationVariables(variables, List.of()));
        List<SettingEntry> entries = new ArrayList<>(entries(flags().settings(), _ -> "flag"));
        entries.addAll(entries(environment.settings(), Setting::variable));
        configurationFile()
                .ifPresent(
                        file -> entries.replaceAll(entry -> entry.with(SettingEntry.Status.IGNORED, onlyReads(file))));
        new TreeMap<>(environment.others()).forEach((name, value) -> {
            if (name.startsWith("ETCD_") && !value.isEmpty()) {
                entries.addAll(unknown(name.substring("ETCD_".length()), name, value));
            } else if (GO_VARIABLE.matcher(name).matches()
                    && !value.isEmpty()) { // Go prefers the upper case, which sorts first
                entries.add(SettingEntry.inEffect(name.toUpperCase(Locale.ROOT), "environment", value));
            }
        });
        return entries;
    }

    static String onlyReads(Object file) {
        return "with --config-file, etcd reads only " + file;
    }

    /** The entries of its configuration file, which has {@code text}. */
    public List<SettingEntry> entriesOfFile(String text) {
        String file = configurationFile().orElseThrow();
        FoundSettings found = YamlReader.read(file, text, known());
        List<SettingEntry> entries = new ArrayList<>(entries(found.settings(), _ -> file));
        found.others().forEach((key, value) -> {
            if (!value.isEmpty()) {
                entries.addAll(unknown(key, key + " in " + file, value));
            }
        });
        entries.addAll(SettingDefaults.withConfigurationFile(found.settings(), version));
        return entries;
    }

    /** Other programs use names that begin with {@code ETCD_} too, so a name counts only if it resembles that of an option. */
    private List<SettingEntry> unknown(String name, String source, String value) {
        String flag = name.toLowerCase(Locale.ROOT).replace('_', '-').replaceFirst(".*\\.", "");
        List<String> options = Setting.all().stream()
                .map(Setting::flag)
                .filter(option -> flag.length() >= SHORTEST_MISSPELLING && !option.startsWith(flag + "-"))
                .toList();
        String reason = "etcd %s does not read this name".formatted(version.minorVersion());
        return Setting.ofFlag(flag).or(() -> Nearest.to(flag, options).flatMap(Setting::ofFlag)).stream()
                .flatMap(option -> entries(option, source, value).stream())
                .map(entry -> entry.with(SettingEntry.Status.UNKNOWN, reason))
                .toList();
    }

    static List<SettingEntry> entries(NodeSettings settings, Function<Setting, String> source) {
        return settings.values().entrySet().stream()
                .flatMap(each -> entries(each.getKey(), source.apply(each.getKey()), each.getValue()).stream())
                .toList();
    }

    /** Under the newest name of {@code option}, so that members of different versions can be compared. */
    static List<SettingEntry> entries(Setting option, String source, String value) {
        if (option.kind() == Setting.Kind.GATES && FeatureGates.isValid(value)) {
            return FeatureGates.parse(value).entrySet().stream()
                    .map(gate -> SettingEntry.inEffect(gate.getKey(), source, gate.getValue()))
                    .toList();
        }
        String name = option.successor()
                .map(next -> next.gate().orElse(next.setting().flag()))
                .orElse(option.flag());
        boolean renamed =
                !source.equals(option.variable()) && Setting.ofFlag(name).isEmpty();
        return List.of(SettingEntry.inEffect(
                name, renamed ? source + ", as " + option.flag() : source, option.canonical(value)));
    }
}

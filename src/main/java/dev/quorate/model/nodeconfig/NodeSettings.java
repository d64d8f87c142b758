package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.GoDuration;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The options of one member, in the order of {@link Setting}.
 *
 * @param values as etcd's flags accept them, valid for their kind; an empty value that means "not set" to etcd is dropped
 */
public record NodeSettings(Map<Setting, String> values) {

    public static final NodeSettings NONE = new NodeSettings(Map.of());

    public static final List<Setting> PATHS = List.of(
            Setting.DATA_DIR,
            Setting.WAL_DIR,
            Setting.CERT_FILE,
            Setting.KEY_FILE,
            Setting.TRUSTED_CA_FILE,
            Setting.PEER_CERT_FILE,
            Setting.PEER_KEY_FILE,
            Setting.PEER_TRUSTED_CA_FILE);

    public NodeSettings {
        Map<Setting, String> ordered = new TreeMap<>(values);
        ordered.entrySet().removeIf(option -> option.getKey().isUnset(option.getValue()));
        ordered.replaceAll(Setting::canonical);
        ordered.forEach(NodeSettings::requireValid);
        values = Collections.unmodifiableMap(ordered);
    }

    /** These settings with {@code setting} set to {@code value}. */
    public NodeSettings with(Setting setting, Object value) {
        return withAll(Map.of(setting, String.valueOf(value)));
    }

    public NodeSettings withAll(Map<Setting, String> more) {
        Map<Setting, String> all = new TreeMap<>(values);
        all.putAll(more);
        return new NodeSettings(all);
    }

    public Optional<String> get(Setting setting) {
        return Optional.ofNullable(values.get(setting));
    }

    /** The path in the value of {@code setting}; empty if it is not set or not a path that this machine could have. */
    public Optional<Path> path(Setting setting) {
        return get(setting).flatMap(LaunchReader::path);
    }

    /** Whether the place of a file that Quorate creates or moves depends on the working directory of etcd. */
    public boolean needsWorkingDirectory() {
        return get(Setting.DATA_DIR).isEmpty()
                || PATHS.stream().flatMap(option -> path(option).stream()).anyMatch(path -> !path.isAbsolute());
    }

    /**
     * These settings as an etcd in {@code workingDirectory} understands them: with its default data directory, and with absolute
     * paths for its data, its write-ahead log and its certificates.
     */
    public NodeSettings resolvedIn(Path workingDirectory) {
        Map<Setting, String> resolved = new TreeMap<>(values);
        resolved.putIfAbsent(Setting.DATA_DIR, get(Setting.NAME).orElse("default") + ".etcd");
        for (Setting option : PATHS) {
            resolved.computeIfPresent(
                    option,
                    (_, value) -> LaunchReader.path(value)
                            .map(path ->
                                    workingDirectory.resolve(path).normalize().toString())
                            .orElse(value));
        }
        return new NodeSettings(resolved);
    }

    /** Whether etcd compares its data with that of the running members when it starts, and exits if any of them differs. */
    public boolean comparesDataAtStart() {
        return get(Setting.INITIAL_CORRUPT_CHECK).equals(Optional.of("true"))
                || list(Setting.FEATURE_GATES).contains("InitialCorruptCheck=true");
    }

    /** The items of a comma-separated setting; none if it is not set. */
    public List<String> list(Setting setting) {
        return Arrays.stream(get(setting).orElse("").split(","))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /**
     * These settings under the names that they have in {@code version} of etcd.
     *
     * @throws OperatorException naming every setting that this version does not have, or does not read from {@code form}
     */
    public NodeSettings namedFor(EtcdVersion version, ConfigurationForm form) {
        Translation translation = new Translation(version, form);
        List<Failure> failures = values.entrySet().stream()
                .flatMap(entry -> translation.take(entry.getKey(), entry.getValue()).stream())
                .toList();
        if (failures.isEmpty()) {
            return new NodeSettings(translation.settings()).withCompactionMode(version, form);
        }
        String all = failures.stream().map(Failure::what).collect(Collectors.joining("; "));
        throw OperatorException.of(
                failures.getFirst().exitCode(), all, failures.getFirst().next());
    }

    /**
     * Before 3.6, only the flag for the mode has a default. With a period in a YAML file and no mode, etcd does not start. It starts
     * with a plain number, so a file with one stays as it is.
     */
    private NodeSettings withCompactionMode(EtcdVersion version, ConfigurationForm form) {
        boolean period = get(Setting.AUTO_COMPACTION_RETENTION)
                .flatMap(GoDuration::parse)
                .filter(retention -> !retention.isZero())
                .isPresent();
        return period
                        && form == ConfigurationForm.YAML_FILE
                        && !version.atLeast(new EtcdVersion(3, 6, 0))
                        && get(Setting.AUTO_COMPACTION_MODE).isEmpty()
                ? with(Setting.AUTO_COMPACTION_MODE, "periodic")
                : this;
    }

    /** Whether {@code version} of etcd accepts all these settings in {@code form}. */
    public boolean fit(EtcdVersion version, ConfigurationForm form) {
        Translation translation = new Translation(version, form);
        return values.entrySet().stream()
                .allMatch(entry ->
                        translation.take(entry.getKey(), entry.getValue()).isEmpty());
    }

    private static void requireValid(Setting setting, String value) {
        boolean valid = switch (setting.kind()) {
            case TEXT ->
                isLine(value) && (setting.words().isEmpty() || setting.words().contains(value));
            case LIST -> isLine(value);
            case NUMBER -> WholeNumber.unsigned(value).isPresent();
            case INTEGER -> WholeNumber.signed(value).isPresent();
            case BOOLEAN -> value.equals("true") || value.equals("false");
            case DURATION -> GoDuration.parse(value).isPresent();
            case GATES -> FeatureGates.isValid(value);
            case SECTION -> false;
        };
        if (!valid) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "\"%s\" is not a valid value for --%s".formatted(value, setting.flag()),
                    "specify " + expected(setting));
        }
    }

    private static boolean isLine(String value) {
        return value.lines().count() <= 1 && value.indexOf('\0') < 0;
    }

    private static String expected(Setting setting) {
        return setting.words().isEmpty() ? setting.kind().asFlag() : "one of " + String.join(", ", setting.words());
    }
}

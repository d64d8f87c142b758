package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the values that are written in the unit of a member and in the files that it names, and what the next start will make of them. */
public record WrittenSettings(MemberTexts texts, EtcdVersion version) {

    public static final String REFUSED = "etcd does not start with it";

    public static final String UNREAD = "its unit does not read that file";

    private static final String VALUE = "[\"']?([^\\s\"';]+)";
    private static final Pattern VARIABLE = Pattern.compile("(?<![\\w-])(\\w+)=(?=" + VALUE + ")");
    private static final Pattern FLAG =
            Pattern.compile("(?<![\\w-])--([a-z\\d-]+)(?:(?:=| +(?![-\\\\]))" + VALUE + ")?");
    private static final Pattern KEY = Pattern.compile("^([a-z\\d-]+): +" + VALUE + "[\"']?\\s*(?:#.*)?$");

    /** A value with these characters is computed by a shell or by systemd, or is a list of YAML. */
    private static final Pattern NOT_LITERAL = Pattern.compile(".*[$%`\\\\\\[&*{|>].*");

    /** The values that the next process will have. */
    public List<SettingEntry> effective() {
        List<SettingEntry> written = literals();
        List<SettingEntry> entries = new ArrayList<>();
        FoundSettings found = texts.settings(Optional.of(version));
        for (SettingEntry entry : ProcessSettings.entries(found.settings(), _ -> "its files")) {
            entries.add(written.reversed().stream()
                    .filter(literal -> literal.setting().equals(entry.setting()) && literal.sameValue(entry.value()))
                    .findFirst()
                    .orElse(entry));
        }
        if (found.form() == ConfigurationForm.YAML_FILE) {
            entries.addAll(SettingDefaults.withConfigurationFile(found.settings(), version));
        }
        Map<String, SettingEntry> last = new TreeMap<>();
        written.stream()
                .filter(entry ->
                        ProcessSettings.GO_VARIABLE.matcher(entry.setting()).matches())
                .forEach(entry -> last.put(entry.setting(), entry));
        entries.addAll(last.values());
        return entries;
    }

    /** The written values that are not among {@code present}, each with the reason. */
    public List<SettingEntry> missingFrom(List<SettingEntry> present) {
        List<SettingEntry> next = effective();
        FoundSettings found = texts.settings(Optional.of(version));
        boolean yaml = found.form() == ConfigurationForm.YAML_FILE;
        List<SettingEntry> missing = new ArrayList<>();
        for (SettingEntry entry : literals()) {
            if (has(present, entry)) {
                continue;
            }
            if (has(next, entry)) {
                missing.add(entry.with(
                        SettingEntry.Status.PENDING,
                        "etcd was not restarted, or systemd not reloaded, since it was written"));
            } else if (next.stream()
                    .anyMatch(other -> other.value().matches("[\"']" + Pattern.quote(entry.value()) + "[\"']"))) {
                missing.add(entry.with(SettingEntry.Status.OVERRIDDEN, "etcd receives the quotes too"));
            } else if (yaml
                    && !isYaml(entry.source())
                    && Setting.ofFlag(entry.setting()).isPresent()) {
                missing.add(entry.with(SettingEntry.Status.IGNORED, ProcessSettings.onlyReads("that file")));
            } else if (found.refusals().stream()
                    .anyMatch(refusal -> refusal.contains(entry.value()) && names(refusal, entry.setting()))) {
                missing.add(entry.with(SettingEntry.Status.OVERRIDDEN, REFUSED));
            } else {
                boolean replaced =
                        next.stream().anyMatch(other -> other.setting().equals(entry.setting()));
                missing.add(
                        entry.with(
                                SettingEntry.Status.OVERRIDDEN,
                                replaced
                                        ? "another line overrides it"
                                        : "etcd does not receive it (check for a missing backslash, a comment after the value, or a line that overrides it)"));
            }
        }
        return missing;
    }

    /** The values in {@code text}, unless the unit reads that file. */
    public List<SettingEntry> unread(Path file, String text) {
        return new WrittenSettings(texts.with(file, text), version)
                .literals().stream()
                        .filter(entry -> !texts.texts().containsKey(file)
                                && entry.source().equals(file.toString()))
                        .map(entry -> entry.with(SettingEntry.Status.OVERRIDDEN, UNREAD))
                        .toList();
    }

    private boolean isYaml(String file) {
        return texts.text(Path.of(file)).lines().anyMatch(KEY.asPredicate());
    }

    /** Whether any of the files has {@code setting}, in any form. In a section of YAML, it has another name. */
    public boolean mentions(String setting) {
        return effective().stream().anyMatch(entry -> entry.setting().equals(setting))
                || texts.texts().values().stream()
                        .flatMap(WrittenSettings::lines)
                        .anyMatch(line -> names(line, setting));
    }

    private static boolean names(String text, String setting) {
        return text.toLowerCase(Locale.ROOT).replace('_', '-').contains(setting);
    }

    private static boolean has(List<SettingEntry> entries, SettingEntry wanted) {
        return entries.stream()
                .anyMatch(entry -> entry.setting().equals(wanted.setting()) && wanted.sameValue(entry.value()));
    }

    /** In the order in which they are read. */
    private List<SettingEntry> literals() {
        List<SettingEntry> entries = new ArrayList<>();
        texts.texts()
                .forEach((file, text) -> lines(text).forEach(line -> {
                    VARIABLE.matcher(line).results().forEach(found -> entries.addAll(variable(found, file.toString())));
                    Stream.concat(
                                    FLAG.matcher(line).results(),
                                    KEY.matcher(line).results())
                            .forEach(found ->
                                    entries.addAll(option(Setting.ofFlag(found.group(1)), found, file.toString())));
                }));
        entries.removeIf(
                entry -> NOT_LITERAL.matcher(entry.value().replace("***", "")).matches());
        return entries.stream().distinct().toList();
    }

    private static Stream<String> lines(String text) {
        return text.lines().filter(line -> !line.matches("\\s*[#;].*"));
    }

    private List<SettingEntry> variable(MatchResult found, String file) {
        return ProcessSettings.GO_VARIABLE.matcher(found.group(1)).matches()
                ? List.of(SettingEntry.inEffect(found.group(1).toUpperCase(Locale.ROOT), file, found.group(2)))
                : option(Setting.ofVariable(found.group(1)), found, file);
    }

    private List<SettingEntry> option(Optional<Setting> option, MatchResult found, String file) {
        return option.filter(each -> each.knownTo(version))
                .flatMap(each -> Optional.ofNullable(found.group(2))
                        .or(() -> each.kind() == Setting.Kind.BOOLEAN ? Optional.of("true") : Optional.empty())
                        .map(value -> ProcessSettings.entries(each, file, value)))
                .orElse(List.of());
    }
}

package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.ProcessSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.nodeconfig.WrittenSettings;
import dev.quorate.model.spec.DerivedOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a member that no longer starts or joins with the last run in which it served. That needs no knowledge of its error.
 *
 * @param report the lines of the script {@code last-served}
 */
record ChangesSinceServing(List<String> report, WrittenSettings written, Path program) {

    private static final ShellScript LAST_RUN =
            ShellScript.file("last-served", "find the last run in which etcd served");

    private static final int MAX_SETTINGS = 4;

    /** Finding nothing proves nothing, because the journal may be short. */
    static List<HostFact> of(Node node, MemberTexts texts) throws InterruptedException {
        List<Object> arguments =
                new ArrayList<>(List.of(node.service(), node.program().etcd()));
        arguments.addAll(texts.ownersFiles());
        return new ChangesSinceServing(
                        node.run(LAST_RUN.reads(arguments.toArray())).lines(),
                        new WrittenSettings(texts, node.version()),
                        node.program().etcd())
                .problems();
    }

    List<HostFact> problems() {
        List<String> files = SettingsProbe.after("changed ", report).toList();
        if (files.isEmpty() || hidesItsStarts()) {
            return List.of();
        }
        Map<String, String> settings = settings();
        String names = String.join(", ", settings.isEmpty() ? files : settings.keySet());

        String reversible = settings.isEmpty() ? "reversible-change" : "changed-settings";
        HostFact change = HostFact.of(
                isReversible(settings.keySet()) ? reversible : "changed-files", String.join(", ", files), names);
        return Stream.concat(
                        Stream.of(change),
                        settings.values().stream()
                                .limit(MAX_SETTINGS)
                                .map(text -> HostFact.of(HostFact.Kind.CHANGED, text)))
                .toList();
    }

    /** Then the journal does not show whether it has served since. */
    private boolean hidesItsStarts() {
        Map<String, String> now = values(written.effective());
        return now.getOrDefault("log-level", "").matches("warn|error|panic|fatal")
                || now.getOrDefault("log-outputs", "").startsWith("/");
    }

    /** An older program or directory would no longer fit the data, or what the other members know of it. */
    private boolean isReversible(Set<String> settings) {
        return !report.contains("changed " + program)
                && SettingsProbe.after("program ", report).allMatch(program::endsWith)
                && report.stream().noneMatch(line -> line.matches("(?i).*force.new.cluster(?!=false).*"))
                && settings.stream().noneMatch(name -> name.endsWith("-dir"));
    }

    /** The difference in each setting. etcd does not log the values of a YAML file, and only a shell knows those that it computes. */
    private Map<String, String> settings() {
        var process = new ProcessSettings(
                SettingsProbe.after("argument ", report).toList(),
                ServiceStatus.facts(SettingsProbe.after("variable ", report)),
                written.version());
        Map<String, String> before = values(process.entries());
        if (before.isEmpty()
                || SettingsProbe.after("program ", report).findAny().isEmpty()) {
            return Map.of();
        }
        Map<String, String> now = values(written.effective());
        Map<String, String> changes = new TreeMap<>();
        now.forEach((name, value) -> {
            String old = before.getOrDefault(name, "not set");
            if (!value.equals(old) && !value.matches(".*[$%`\\s].*")) {
                changes.put(name, "%s was %s when it last kept running, and is %s now".formatted(name, old, value));
            }
        });
        before.forEach((name, old) -> {
            if (!written.mentions(name)) {
                changes.put(name, "%s was %s when it last kept running, and is not set now".formatted(name, old));
            }
        });
        return changes;
    }

    /** Without the options that a member with data ignores, or that must not be set again. */
    private static Map<String, String> values(List<SettingEntry> entries) {
        return entries.stream()
                .filter(entry -> entry.status() == SettingEntry.Status.IN_EFFECT
                        && !entry.value().isEmpty())
                .filter(entry -> Setting.ofFlag(entry.setting())
                        .filter(option ->
                                !DerivedOptions.isForBootstrap(option) && !option.equals(Setting.FORCE_NEW_CLUSTER))
                        .isPresent())
                .collect(Collectors.toMap(SettingEntry::setting, SettingEntry::value, (first, _) -> first));
    }
}

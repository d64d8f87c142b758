package dev.quorate.diagnosis.settings;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.Tree;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.nodeconfig.WrittenSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The table of members, settings, sources and values, and where it disagrees with itself.
 *
 * @param peerUrls by member; empty if the hosts are not known
 */
public record SettingComparison(List<ObservedSettings> members, Map<String, Endpoint> peerUrls) {

    public static final SettingComparison NONE = new SettingComparison(List.of(), Map.of());

    /** These change only what a member reports, or depend on its hardware. */
    private static final Pattern HARMLESS = Pattern.compile(
            "log.*|debug|metrics|enable-(pprof|log.*)|.*tracing.*|warning-.*|GOMAXPROCS|GOTRACEBACK|GRPC_GO_LOG.*");

    public SettingComparison {
        members = List.copyOf(members);
    }

    public Optional<ObservedSettings> of(String member) {
        return members.stream().filter(each -> each.member().equals(member)).findFirst();
    }

    /** See {@link ObservedSettings#effective}. */
    public Optional<SettingEntry> effective(String member, Setting setting) {
        return of(member).flatMap(found -> found.effective(setting.flag()));
    }

    public List<PeerProxy> proxies() {
        return members.stream()
                .flatMap(member -> PeerProxy.of(member, peerUrls).stream())
                .toList();
    }

    /** What is not as the operator probably believes, by setting. The setting with the most serious finding comes first. */
    public Map<String, List<Finding>> findings() {
        Map<String, Findings> found = new LinkedHashMap<>();
        BiConsumer<String, Finding> add = (setting, finding) ->
                found.computeIfAbsent(setting, _ -> new Findings()).add(finding);
        proxies().forEach(proxy -> add.accept(proxy.proxy().setting(), proxy.finding(peerUrls.values())));
        members.stream()
                .flatMap(member -> member.entries().stream())
                .filter(SettingEntry::isShared)
                .map(SettingEntry::setting)
                .distinct()
                .forEach(setting -> betweenMembers(setting).ifPresent(finding -> add.accept(setting, finding)));
        members.forEach(member -> ofMember(
                member, (setting, finding) -> add.accept(setting, finding.at(new Location.Named(member.member())))));
        Map<String, List<Finding>> worstFirst = new LinkedHashMap<>();
        found.entrySet().stream()
                .sorted(Comparator.comparing(
                        each -> each.getValue().worstFirst().getFirst().severity(), Comparator.reverseOrder()))
                .forEach(each -> worstFirst.put(each.getKey(), each.getValue().worstFirst()));
        return worstFirst;
    }

    private static void ofMember(ObservedSettings member, BiConsumer<String, Finding> add) {
        for (SettingEntry entry : member.entries()) {
            withoutEffect(member, entry).ifPresent(finding -> add.accept(entry.setting(), finding));
            if (entry.status() == SettingEntry.Status.IN_EFFECT && entry.value().matches("--[a-z].*")) {
                add.accept(entry.setting(), withoutValue(entry));
            }
        }
        changedFile(member).ifPresent(finding -> add.accept("config-file", finding));
    }

    private Optional<Finding> betweenMembers(String setting) {
        Map<String, List<String>> byText = new LinkedHashMap<>();
        List<SettingEntry> values = new ArrayList<>();
        boolean allDefault = true;
        for (ObservedSettings member : members) {
            for (SettingEntry value : member.effective(setting).stream().toList()) {
                byText.computeIfAbsent(value.text(), _ -> new ArrayList<>()).add(member.member());
                values.add(value);
                allDefault &= member.isDefault(value);
            }
        }
        if (allDefault) {
            return Optional.empty();
        }
        String text = byText.entrySet().stream()
                .map(each -> each.getKey() + " on " + String.join(", ", each.getValue()))
                .collect(Collectors.joining("; "));
        if (values.stream().allMatch(value -> value.sameValue(values.getFirst().value()))) {
            return ObservedSettings.isVariable(setting)
                            && !HARMLESS.matcher(setting).matches()
                    ? Optional.of(Finding.note(
                            "etcd runs with %s=%s".formatted(setting, text),
                            "if etcd misbehaves, remove this variable from its environment"))
                    : Optional.empty();
        }
        return Optional.of(new Finding(
                severity(setting),
                Location.NONE,
                "%s differs between the members: %s".formatted(setting, text),
                "unless this is intended, give all members the same value, and restart them one at a time"));
    }

    private static Finding withoutValue(SettingEntry entry) {
        return Finding.warning(
                "--%s has no value, as when a variable is empty, so etcd takes %s for its value"
                        .formatted(entry.setting(), entry.value().replaceFirst("=.*", "")),
                "give that flag a value, and restart the member");
    }

    private static Severity severity(String setting) {
        return HARMLESS.matcher(setting).matches() ? Severity.NOTE : Severity.WARNING;
    }

    /** Packages have values for a name and for paths that are meant to be overridden, so these are not reported. */
    private static Optional<Finding> withoutEffect(ObservedSettings member, SettingEntry entry) {
        Optional<SettingEntry> effective = member.effective(entry.setting());
        boolean matters = entry.isShared() || entry.setting().matches("(listen|advertise)-.*");
        if (entry.reason().isEmpty()
                || !matters
                || effective.filter(value -> member.agrees(entry, value)).isPresent()) {
            return Optional.empty();
        }
        boolean exists = member.byDefault(entry.setting()).isPresent();
        if (!exists && entry.value().matches("false|off|[\\d.]+\\w*")) {
            return Optional.empty(); // left over from an older version, as in etcd's sample file
        }
        boolean certain = entry.isShared()
                && effective.isPresent()
                && (entry.status() == SettingEntry.Status.IGNORED || entry.status() == SettingEntry.Status.PENDING);
        String text = "%s is written as %s, but this has no effect: %s%s"
                .formatted(
                        entry.setting(),
                        entry.text(),
                        entry.reason(),
                        effective
                                .filter(_ -> !entry.reason().equals(WrittenSettings.REFUSED))
                                .map(value -> "; etcd uses " + (value.value().isEmpty() ? "its default" : value.text()))
                                .orElse(""));
        return Optional.of(
                new Finding(certain ? severity(entry.setting()) : Severity.NOTE, Location.NONE, text, remedy(entry)));
    }

    public static String remedy(SettingEntry entry) {
        if (entry.reason().equals(WrittenSettings.UNREAD)) {
            return "if the file is meant for this member, name it in the unit (EnvironmentFile, or --config-file for YAML), run systemctl daemon-reload, and restart etcd";
        }
        return switch (entry.status()) {
            case IGNORED -> "move the setting into etcd's configuration file and restart the member";
            case UNKNOWN -> "correct the name and restart the member";
            case OVERRIDDEN ->
                "keep only the line that has the right value, make sure that etcd receives it, and restart the member";
            case PENDING, UNCONFIRMED, IN_EFFECT ->
                "if the written value is right, restart the member, after systemctl daemon-reload if it has a unit";
        };
    }

    private static Optional<Finding> changedFile(ObservedSettings member) {
        return member.entries().stream()
                .filter(entry -> entry.status() == SettingEntry.Status.UNCONFIRMED)
                .findFirst()
                .map(entry -> Finding.note(
                        entry.source() + " was changed after etcd started, so etcd may use other values",
                        remedy(entry)));
    }

    public Tree tree() {
        return Tree.array(members.stream()
                .flatMap(member -> member.entries().stream()
                        .map(entry -> Tree.fields()
                                .put("member", member.member())
                                .put("setting", entry.setting())
                                .put("source", entry.source())
                                .put("value", entry.value())
                                .put(
                                        "status",
                                        entry.status()
                                                .name()
                                                .toLowerCase(Locale.ROOT)
                                                .replace('_', '-'))
                                .build()))
                .toList());
    }

    /** As after a configuration file was copied from host to host. */
    public Optional<String> advertisesAnother(String member) {
        return of(member)
                .flatMap(own -> own.effective(Setting.ADVERTISE_CLIENT_URLS.flag())
                        .map(SettingEntry::value)
                        .filter(url -> !listensAt(own, url)))
                .filter(url -> url.startsWith("http") && !LoopbackRule.isLocal(new Endpoint(url)))
                .flatMap(url -> members.stream()
                        .filter(other -> listensAt(other, url))
                        .findFirst()
                        .map(other -> "it advertises %s to clients, which is where %s listens"
                                .formatted(url, other.member())));
    }

    private static boolean listensAt(ObservedSettings member, String url) {
        return member.effective(Setting.LISTEN_CLIENT_URLS.flag())
                .filter(entry -> List.of(entry.value().split(",")).contains(url))
                .isPresent();
    }
}

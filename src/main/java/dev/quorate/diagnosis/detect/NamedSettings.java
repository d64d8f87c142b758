package dev.quorate.diagnosis.detect;

import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.model.nodeconfig.SettingEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Shows the settings that an error or its explanation mentions. A wrong value that all members share differs from nothing else. */
final class NamedSettings {

    private static final Set<Cause.Kind> QUOTING = Set.of(
            Cause.Kind.LOG_ENTRY,
            Cause.Kind.SETTING_REFUSED,
            Cause.Kind.FAILED_REQUESTS,
            Cause.Kind.WARNING,
            Cause.Kind.BLOCKER);

    /** That one of these is not set can be the fault. */
    private static final List<String> NEEDED =
            List.of("trusted-ca-file", "peer-trusted-ca-file", "cert-file", "peer-cert-file");

    private NamedSettings() {}

    /** Follows each of {@code causes} with the values that were not shown yet. */
    static List<Cause> addTo(List<Cause> causes, SettingComparison settings) {
        Set<String> reported = settings.findings().keySet();
        List<Cause> all = new ArrayList<>();
        Set<String> shown = new HashSet<>();
        for (Cause cause : causes) {
            all.add(cause);
            if (QUOTING.contains(cause.kind())) {
                settings.of(cause.member()).stream()
                        .flatMap(member -> Stream.concat(
                                        member.entries().stream(),
                                        NEEDED.stream().flatMap(setting -> member.effective(setting).stream()))
                                .distinct())
                        .filter(entry -> !reported.contains(entry.setting()) && mentions(cause.text(), entry))
                        .map(entry -> Cause.fact(
                                cause.kind(), cause.member(), "its %s is %s".formatted(entry.setting(), entry.text())))
                        .filter(value -> shown.add(value.text()))
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** Some errors have only the value, even of a flag that etcd would ignore. A name such as {@code metrics} is also an ordinary word. */
    private static boolean mentions(String text, SettingEntry entry) {
        String name = (entry.setting().contains("-") ? "(--)?" : "--") + Pattern.quote(entry.setting());
        boolean named = entry.status() == SettingEntry.Status.IN_EFFECT
                && Pattern.compile("(?<![\\w-])" + name + "(?![\\w-])")
                        .matcher(text.replace("initial cluster", "initial-cluster"))
                        .find();
        return named
                || (!entry.value().isEmpty()
                        && !text.contains("ServerName \"" + entry.value())
                        && !text.contains("DNSNames")
                        && text.contains('"' + entry.value() + '"'));
    }
}

package dev.quorate.feature.rescue.disasters;

import dev.quorate.diagnosis.result.Cause;
import dev.quorate.feature.rescue.disasters.Damage.Way;
import dev.quorate.feature.rescue.disasters.Resource.Use;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Compares what {@code recover} states as facts with the one damage that the members in {@code victims} have. */
record DamageClaims(Damage damage, List<String> victims) {

    private static final Pattern PATH = Pattern.compile("(?<![\\w/:])(/[\\w.-]*\\w){2,}");

    /** Symptoms and quotations, which any fault can produce. */
    private static final Set<Cause.Kind> SYMPTOMS = Set.of(
            Cause.Kind.NO_ANSWER,
            Cause.Kind.CUT_OFF,
            Cause.Kind.HIDDEN_MEMBERS,
            Cause.Kind.LOG_ENTRY,
            Cause.Kind.PROCESS_EXIT,
            Cause.Kind.START_UNCHECKED,
            Cause.Kind.SLOW_DISK,
            Cause.Kind.SLOW_REQUEST,
            Cause.Kind.ACTIVITY,
            Cause.Kind.FOUND_EARLIER,
            Cause.Kind.REPAIR_FAILED);

    /** @param present false once a person has undone the damage */
    List<Cause> falseFacts(Report report, boolean present) {
        return report.facts().stream()
                .filter(cause -> cause.kind() != Cause.Kind.TEMPORARY_STORAGE) // the disks of these hosts are in memory
                .filter(cause -> !isAboutElections(cause))
                .filter(cause -> !isAboutSettings(cause) || !damage.resource().has(Use.SETTINGS))
                .filter(cause -> !SYMPTOMS.contains(cause.kind())
                        && !(present && (isTrue(cause) || cause.kind() == Cause.Kind.REPAIR_REFUSED)))
                .toList();
    }

    /** A member without its settings announces etcd's default client URL, which has no TLS. */
    private static boolean isAboutSettings(Cause cause) {
        return cause.kind() == Cause.Kind.SETTING
                || (cause.kind() == Cause.Kind.WARNING && cause.text().contains("client URL"));
    }

    /** The trials before this one have killed members, and so caused them. */
    private static boolean isAboutElections(Cause cause) {
        return cause.kind() == Cause.Kind.WARNING && cause.text().contains("the leader changed");
    }

    /** Whether a true fact names the resource, or a fact quotes an error from {@code log}. */
    boolean isNamed(Report report, String log) {
        boolean shown = damage.destroysData()
                && victims.stream().allMatch(member -> report.shows(member, "condition", "empty", "foreign"));
        return shown
                || report.facts().stream()
                        .anyMatch(cause -> cause.kind() == Cause.Kind.LOG_ENTRY
                                ? quotes(cause, log)
                                : isTrue(cause) && (cause.kind() != Cause.Kind.WRONG_OWNER || mentions(cause)));
    }

    /** The innermost error of a Go program comes last. */
    private static boolean quotes(Cause cause, String log) {
        return log.replace("\\\"", "\"")
                .contains(cause.text().replaceFirst(" \\(its disk .*", "").replaceFirst(".*: ", ""));
    }

    private boolean isTrue(Cause cause) {
        if (!cause.member().isEmpty() && !victims.contains(cause.member())) {
            return false;
        }
        Resource resource = damage.resource();
        return switch (cause.kind()) {
            case DISK_FULL -> damage.way() == Way.FULL;
            case PORT_IN_USE -> damage.way() == Way.TAKEN;
            case WRONG_OWNER -> damage.way() == Way.WRONG_OWNER;
            case PROGRAM_MISSING -> resource.has(Use.PROGRAM);
            case DATA_DAMAGED, DATA_DIFFERS, ALARM, STARTED_ALONE, SEPARATE_CLUSTER, REMOVED_MEMBER ->
                damage.destroysData();
            case COPIED_DATA -> damage.destroysData() && damage.way() == Way.SWAPPED;
            // The owner of a file counts too, and a deleted user owns none.
            case CONFIGURATION_DIFFERS ->
                resource.has(Use.SETTINGS) || damage.way() == Way.LOWERED || damage.way() == Way.DELETED;
            case SETTING_REFUSED -> resource.has(Use.SETTINGS);
            case CERTIFICATE_REJECTED -> resource.has(Use.PEM) && mentions(cause);
            case HOST_OBSTACLE, FILES_UNREADABLE -> mentions(cause);
            default -> false;
        };
    }

    /** A path also stands for the directory that it is in, and for the files in it. */
    private boolean mentions(Cause cause) {
        String name = damage.resource().name();
        if (!damage.resource().isPath()) {
            return Pattern.compile("\\b" + name.replaceFirst("=.*", "") + "\\b")
                    .matcher(cause.text())
                    .find();
        }
        Path damaged = Path.of(anonymous(name).replaceFirst("/\\*.*", ""));
        return PATH.matcher(anonymous(cause.text()))
                .results()
                .map(found -> Path.of(found.group()))
                .anyMatch(path -> path.startsWith(damaged) || damaged.startsWith(path));
    }

    private static String anonymous(String text) {
        return text.replaceAll("etcd\\d", "member");
    }
}

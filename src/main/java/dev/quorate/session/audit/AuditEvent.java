package dev.quorate.session.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Something that the audit log records.
 *
 * @param plan identifies the run of a plan that this is part of; empty if there is none
 * @param host the host or member that it concerns; empty for a whole cluster
 * @param text the command line, the name of the plan or step, or the change
 * @param notes reasons and results, one sentence each
 * @param names may stay in the notes; not stored
 */
public record AuditEvent(Kind kind, String plan, String host, String text, List<String> notes, List<String> names) {

    /** A result says where data was moved or saved. */
    private static final Pattern PATH = Pattern.compile("(?<= )/[\\w.-]+/[\\w./-]+");

    /** The kinds of event. */
    public enum Kind {
        /** A command line that changes nothing, or a dry run. */
        READ,
        /** The start of a command line that can destroy data, in case the console is killed before its end. */
        START,
        /** A command line that can change something. */
        CHANGE,
        /** The condition in which {@code recover} found a cluster. */
        ASSESSMENT,
        /** The start of a plan. */
        PLAN,
        /** A step of a plan that changed something or failed. */
        STEP,
        /** A command or file operation that changes a host. */
        HOST,
        /** The end of a plan whose steps all succeeded. */
        DONE;

        /** The name in the log. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public AuditEvent {
        notes = List.copyOf(notes);
    }

    public AuditEvent(Kind kind, String plan, String host, String text, List<String> notes) {
        this(kind, plan, host, text, notes, List.of());
    }

    public AuditEvent naming(List<String> members) {
        return new AuditEvent(kind, plan, host, text, notes, members);
    }

    /** The same with {@code shown} as its text, and with only the harmless words of its notes. */
    public AuditEvent harmless(String shown, String cluster) {
        List<String> known = new ArrayList<>(names);
        known.addAll(List.of(cluster, host, shown));
        notes.stream().filter(note -> !AuditNote.ERROR.labels(note)).forEach(note -> known.addAll(paths(note)));
        HarmlessText words = HarmlessText.knowing(known);
        return new AuditEvent(
                kind,
                plan,
                host,
                shown,
                notes.stream()
                        .map(note -> AuditNote.isCode(note) ? note : words.of(note))
                        .toList());
    }

    static List<String> paths(String text) {
        return PATH.matcher(text).results().map(MatchResult::group).toList();
    }

    /** An event outside a plan. */
    public static AuditEvent of(Kind kind, String text, List<String> notes) {
        return new AuditEvent(kind, "", "", text, notes);
    }
}

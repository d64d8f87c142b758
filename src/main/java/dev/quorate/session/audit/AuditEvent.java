package dev.quorate.session.audit;

import java.util.List;
import java.util.Locale;

/**
 * Something that the audit log records.
 *
 * @param plan identifies the run of a plan that this is part of; empty if there is none
 * @param host the host or member that it concerns; empty for a whole cluster
 * @param text the command line, the name of the plan or step, or the change; without secrets and values
 * @param notes reasons and results, one sentence each
 */
public record AuditEvent(Kind kind, String plan, String host, String text, List<String> notes) {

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

    /** An event outside a plan. */
    public static AuditEvent of(Kind kind, String text, List<String> notes) {
        return new AuditEvent(kind, "", "", text, notes);
    }
}

package dev.quorate.diagnosis.result;

import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import dev.quorate.kernel.output.Tree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A reason for a diagnosis.
 *
 * @param member the member that it is about; empty if it is about the cluster, or about several members
 * @param observed true for a fact that was checked, false for a guess
 * @param text the whole sentence, including the name of the member
 */
public record Cause(Kind kind, String member, boolean observed, String text) {
    /** What a cause is about. The names are stable, because they appear in JSON. */
    public enum Kind {
        NO_ANSWER,
        HOST_UNREACHABLE,
        FILES_UNREADABLE,
        DISK_FULL,
        SLOW_DISK,
        SLOW_REQUEST,
        FAILED_REQUESTS,
        CLIENT_LOAD,
        CPU_LIMIT,
        ACTIVITY,
        GATEWAY,
        CLOCK_WRONG,
        DATA_DAMAGED,
        DATA_DIFFERS,
        COPIED_DATA,
        ALARM,
        QUOTA,
        PORT_IN_USE,
        NAME_UNRESOLVED,
        PEER_UNREACHABLE,
        PEER_STALLED,
        CLIENT_PORT_CLOSED,
        WILDCARD_URL,
        SETTING_REFUSED,
        SETTING,
        WRONG_OWNER,
        STRAY_FILES,
        TEMPORARY_STORAGE,
        PROGRAM_MISSING,
        LOG_ENTRY,
        CONFIGURATION_DIFFERS,
        MANIFEST_MOVED,
        HOST_OBSTACLE,
        START_UNCHECKED,
        PROCESS_EXIT,
        NOT_RUNNING,
        LEARNER,
        VOTE_DIFFERS,
        UNSTARTED,
        REMOVED_MEMBER,
        STARTED_ALONE,
        CUT_OFF,
        HIDDEN_MEMBERS,
        SEPARATE_CLUSTER,
        LOGIN_REFUSED,
        CERTIFICATE_EXPIRED,
        CERTIFICATE_REJECTED,
        VERSION,
        REVISION_FELL,
        DATA_REPLACED,
        MEMBER_AHEAD,
        MASS_DELETION,
        RECOVERY_OPEN,
        OPERATION_UNFINISHED,
        API_SERVER_STOPPED,
        REPLACEMENT_OPEN,
        SNAPSHOT,
        REPAIR_FAILED,
        REPAIR_REFUSED,
        FOUND_EARLIER,
        BLOCKER,
        WARNING,
        FORCE_FLAG;

        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A fact about the cluster. */
    public static Cause fact(Kind kind, String text) {
        return new Cause(kind, "", true, text);
    }

    /** A fact about one member. */
    public static Cause fact(Kind kind, String member, String text) {
        return new Cause(kind, member, true, member + ": " + text);
    }

    /** What a check has found, about the member that it names or else about the cluster. */
    public static Cause of(Kind kind, Finding finding, String text) {
        return finding.location() instanceof Location.Named(String member) && !member.isEmpty()
                ? fact(kind, member, text)
                : fact(kind, text);
    }

    /** Something about one member that is likely, but was not checked. */
    public static Cause guess(Kind kind, String member, String text) {
        return new Cause(kind, member, false, member + ": probably " + text);
    }

    /** Moves each guess about a member behind the last fact about that member. */
    public static List<Cause> factsFirst(List<Cause> causes) {
        List<Cause> ordered = new ArrayList<>();
        List<Cause> waiting = new ArrayList<>();
        for (int index = 0; index < causes.size(); index++) {
            (causes.get(index).observed ? ordered : waiting).add(causes.get(index));
            List<Cause> rest = causes.subList(index + 1, causes.size());
            List<Cause> due = waiting.stream()
                    .filter(guess -> guess.member.isEmpty()
                            || rest.stream().noneMatch(later -> later.observed && later.member.equals(guess.member)))
                    .toList();
            ordered.addAll(due);
            waiting.removeAll(due);
        }
        return ordered;
    }

    /** The texts, with one line for all members of which the same is said. */
    public static List<String> merged(List<Cause> causes) {
        Map<String, List<String>> members = new LinkedHashMap<>();
        for (Cause cause : causes) {
            boolean named = cause.text.startsWith(cause.member + ": ");
            List<String> names = members.computeIfAbsent(
                    named ? cause.text.substring(cause.member.length()) : cause.text, _ -> new ArrayList<>());
            if (named && !names.contains(cause.member)) {
                names.add(cause.member);
            }
        }
        return members.entrySet().stream()
                .map(each -> String.join(", ", each.getValue()) + each.getKey())
                .toList();
    }

    public Tree tree() {
        Tree.Builder fields = Tree.fields().put("kind", kind.id());
        if (!member.isEmpty()) {
            fields.put("member", member);
        }
        return fields.put("certainty", observed ? "fact" : "guess")
                .put("text", text)
                .build();
    }
}

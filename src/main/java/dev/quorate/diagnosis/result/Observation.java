package dev.quorate.diagnosis.result;

import dev.quorate.kernel.output.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer to the question whether {@code subject} is in order.
 *
 * @param member empty if it is about the whole cluster
 * @param reason why the answer is unknown; empty if it is known
 */
public record Observation(Subject subject, String member, Answer answer, String reason) {
    /** What is checked. The names are stable, because they appear in JSON. */
    public enum Subject {
        DATA_HASHES("data hashes", true),
        FREE_SPACE("free disk space", true),
        CLOCK("clock", true),
        HOST_FILES("files on the host", true),
        DATABASE("database", false),
        PEER_CONNECTIONS("peer names and ports", false),
        STRAY_FILES("stray files", false),
        UNUSED_DATA("data in other directories", false),
        VOLUME("whether its volume was replaced", false),
        EXIT_REASON("why it is not running", false),
        PROCESS("etcd's process", false),
        SETTINGS("settings", false),
        LOG("etcd's log", false),
        DISK_SPEED("disk speed", false),
        LOGIN("login", true),
        READ("read", true),
        WATCH("watch", true),
        GATEWAY("JSON gateway", false),
        LOAD_ON_HOST("slow requests, clients, CPU limit and other writers", false),
        QUOTA("database quota", false),
        DELETIONS("recent mass deletions", false),
        MEMBERS("members", false),
        UNFINISHED_CHANGES("unfinished changes of other consoles", false),
        BLOCKERS("certificates, backups and latencies", true),
        ADVICE("whether the advice can be followed", false);

        private final String text;
        private final boolean essential;

        /** @param essential whether a cluster is not called healthy if this check fails */
        Subject(String text, boolean essential) {
            this.text = text;
            this.essential = essential;
        }

        public String text() {
            return text;
        }

        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Yes, no, and the two ways of not knowing. */
    public enum Answer {
        YES,
        NO,
        /** The check was tried, and failed or timed out. */
        UNKNOWN,
        /** The check is not part of this command, or is not possible for this cluster. */
        SKIPPED
    }

    public static Observation of(Subject subject, String member, boolean inOrder) {
        return new Observation(subject, member, inOrder ? Answer.YES : Answer.NO, "");
    }

    public static Observation unknown(Subject subject, String member, String reason) {
        return new Observation(subject, member, Answer.UNKNOWN, reason);
    }

    public static Observation skipped(Subject subject, String member, String reason) {
        return new Observation(subject, member, Answer.SKIPPED, reason);
    }

    public boolean known() {
        return answer == Answer.YES || answer == Answer.NO;
    }

    /** Whether a check has failed without which a cluster is not called healthy. */
    public boolean preventsHealthy() {
        return answer == Answer.UNKNOWN && subject.essential;
    }

    /** Whether the cluster might not have been called healthy if this had been checked. */
    public boolean mayHideFault() {
        return !known() && (subject.essential || subject == Subject.MEMBERS);
    }

    public Tree tree() {
        Tree.Builder fields = Tree.fields().put("subject", subject.id());
        if (!member.isEmpty()) {
            fields.put("member", member);
        }
        return fields.put("reason", reason).build();
    }

    /** One text for each reason: {@code not checked on etcd2, etcd3: free disk space, clock (cannot connect)}. */
    public static List<String> notChecked(List<Observation> unchecked) {
        return byReason(unchecked).map(Observation::text).toList();
    }

    /** The subjects that were checked everywhere, and are in order. */
    public static List<String> passed(List<Observation> all) {
        return Stream.of(Subject.values())
                .filter(subject -> all.stream()
                        .filter(each -> each.subject == subject)
                        .map(Observation::answer)
                        .distinct()
                        .toList()
                        .equals(List.of(Answer.YES)))
                .map(subject -> subject == Subject.BLOCKERS ? "the blockers of doctor" : subject.text)
                .toList();
    }

    private static Stream<List<Observation>> byReason(List<Observation> unchecked) {
        return unchecked.stream()
                .collect(Collectors.groupingBy(Observation::reason, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream();
    }

    private static List<String> members(List<Observation> group) {
        return group.stream()
                .map(Observation::member)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private static String text(List<Observation> group) {
        List<String> subjects =
                group.stream().map(each -> each.subject.text).distinct().toList();
        List<String> members = members(group);
        String where = members.isEmpty() ? "" : " on " + String.join(", ", members);
        return "not checked%s: %s (%s)".formatted(where, String.join(", ", subjects), group.getFirst().reason);
    }
}

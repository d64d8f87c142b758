package dev.quorate.cluster.advice;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * What a repair loses. The advice, the dry run and the confirmation all state it with {@link #text}.
 *
 * @param keptRevision no write up to this revision is lost; 0 if that is not known
 * @param since no write before this time is lost; empty if that is not known
 */
public record Loss(Kind kind, long keptRevision, Optional<Instant> since, V2 v2) {
    public static final Loss NONE = of(Kind.NONE);

    /** Which data is lost. The names are stable, because they appear in JSON. */
    public enum Kind {
        NONE("no data", " is lost"),
        HISTORY("old revisions", " are removed, and all current keys are kept"),
        OWN_WRITES(
                "writes that only {members} has",
                " are lost to the cluster, but its old data is moved aside, not deleted"),
        MAJORITY_WRITES(
                "writes that only the other members have",
                " are lost to the cluster, but their old data is moved aside, not deleted"),
        OTHER_MEMBERS("writes that only the other members have", " are lost"),
        DAMAGED_FILES("writes that exist only in damaged files", " are lost"),
        LATER_WRITES("later writes", " are lost"),
        AFTER_SNAPSHOT("writes made after the snapshot", " are lost"),
        REPLACED_DATA(
                "the data of the members", " is replaced, and writes that the new data does not contain are lost");

        private final String subject;
        private final String predicate;

        Kind(String subject, String predicate) {
            this.subject = subject;
            this.predicate = predicate;
        }

        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** What becomes of the keys of the v2 API. They are not in the database, and so in no snapshot. */
    public enum V2 {
        UNAFFECTED,
        LOST,
        /** {@code --in-place} would keep them, and is not refused for these members. */
        LOST_UNLESS_IN_PLACE
    }

    public Loss(Kind kind, long keptRevision, Optional<Instant> since) {
        this(kind, keptRevision, since, V2.UNAFFECTED);
    }

    public static Loss of(Kind kind) {
        return new Loss(kind, 0, Optional.empty());
    }

    /** The loss of a restore. */
    public static Loss afterSnapshot(long revision, Instant saved) {
        return new Loss(Kind.AFTER_SNAPSHOT, revision, Optional.of(saved));
    }

    public Loss with(V2 keys) {
        return new Loss(kind, keptRevision, since, keys);
    }

    /** Whether even old revisions are kept. */
    boolean isNothing() {
        return kind == Kind.NONE && v2 == V2.UNAFFECTED;
    }

    /** Whether writes that the cluster has acknowledged may be lost. */
    public boolean writes() {
        return (kind != Kind.NONE && kind != Kind.HISTORY) || v2 != V2.UNAFFECTED;
    }

    /** @param members the names of those that the repair is about, as they are shown */
    public String text(String members) {
        return text(members, kind.predicate, " are lost");
    }

    /** Like {@link #text}, for a row whose label says that this is lost. */
    public String subject(String members) {
        return text(members, "", "");
    }

    private String text(String members, String predicate, String predicateOfKeys) {
        String writes = kind.subject.replace("{members}", members) + predicate + limit();
        if (v2 == V2.UNAFFECTED) {
            return writes;
        }
        String keys = "all keys of the v2 API" + predicateOfKeys;
        // Only undamaged data of a cluster that has lost its quorum can be continued in place.
        boolean avoidable = v2 == V2.LOST_UNLESS_IN_PLACE && kind == Kind.OTHER_MEMBERS;
        return (kind == Kind.NONE ? keys : writes + "; " + keys)
                + (avoidable ? " (to keep them, add --in-place " + members + ")" : "");
    }

    private String limit() {
        String revision = keptRevision == 0 ? "" : "after revision " + keptRevision;
        String limit = since.map(time -> "since " + AdviceText.time(time) + (keptRevision == 0 ? "" : ", "))
                        .orElse("")
                + revision;
        return limit.isEmpty() ? "" : " (at most the writes " + limit + ")";
    }
}

package dev.quorate.format.datadir;

import java.util.Optional;

/**
 * What the write-ahead log of a member says.
 *
 * @param memberId its own ID, unsigned
 * @param clusterId unsigned
 * @param last the last entry, or the last snapshot if that is newer
 * @param term the latest term the member has seen, which can be higher than that of the last entry
 * @param vote the member it voted for in that term; 0 if none
 * @param commitIndex the last entry that the member knew to be committed; later ones can be committed, too
 * @param torn whether its last record is incomplete, which a crash or a member that is just writing explains; etcd ignores
 *     it
 * @param end where the next record goes
 * @param damage what is wrong, to follow the name of the log: {@code has a wrong checksum …}. etcd does not start with it
 */
public record MemberLog(
        long memberId,
        long clusterId,
        LogPosition last,
        long term,
        long vote,
        long commitIndex,
        boolean torn,
        LogEnd end,
        Optional<String> damage) {

    /** False if the member has no log file. All numbers are 0 then. */
    public boolean exists() {
        return !end.equals(LogEnd.NONE);
    }

    /**
     * The bytes that make etcd keep all entries, written at {@link #end} of a copy of the log.
     *
     * <p>{@code --force-new-cluster} drops the entries that the member did not know to be committed. But the others may have
     * been committed and acknowledged a moment before the cluster failed: a follower learns of it only with the leader's next
     * message.
     */
    public byte[] commitOfAll() {
        return end.record(highestTerm(), vote, last.index());
    }

    /**
     * Like {@link #commitOfAll}, with one more entry that makes the member a voter. {@code --force-new-cluster} removes all other
     * members, and etcd panics if only a learner is left.
     */
    public byte[] commitOfAllAndPromotion() {
        return end.promotion(memberId, highestTerm(), vote, last.index() + 1);
    }

    /** etcd writes entries before the state, so a power cut can leave an entry of a term that no state has. */
    private long highestTerm() {
        return Math.max(term, last.term());
    }
}

package dev.quorate.backup.agent;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.SavedRevision;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The revisions that have come from the watch and are not saved yet. Checks that they continue the saved ones, and makes the
 * watch wait while they take too much memory.
 */
final class ReceivedChanges {

    static final long MAX_BYTES = 2_500_000;
    private static final Duration MAX_STALL = Duration.ofSeconds(20);

    /** The time that etcd needs for a fragment grows with the square of its events. Larger ones do not count as progress. */
    private static final int MAX_EVENTS_OF_FAST_FRAGMENT = 10_000;

    private final long clusterId;
    private final Clock clock;
    private final List<WatchEvent> unfinished = new ArrayList<>();
    private List<SavedRevision> revisions = new ArrayList<>();
    private long bytes;
    private long revision;
    private long fingerprint;
    private boolean compared;
    private boolean stalled;
    private long term;
    private Instant complete;
    private Instant active;
    private Optional<Reading> awaited = Optional.empty();
    private Optional<RuntimeException> failure = Optional.empty();

    /** The cluster had no more than {@code revision} at {@code time}. */
    private record Reading(long revision, Instant time) {}

    /** The watch must begin with the revision of {@code saved}, so that it can be compared. */
    ReceivedChanges(long clusterId, BackupPosition saved, Clock clock) {
        this.clusterId = clusterId;
        this.clock = clock;
        this.revision = saved.revision();
        this.fingerprint = saved.fingerprint();
        this.complete = saved.complete();
        this.active = clock.instant();
    }

    /** Takes an answer of the watch. */
    synchronized void accept(WatchResponse answer) {
        if (answer.compactRevision() > 0) {
            throw HistoryCheck.compacted(answer.compactRevision());
        }
        if (answer.canceled()) {
            throw OperatorException.of(ExitCode.ERROR, "etcd canceled the watch: " + answer.cancelReason());
        }
        HistoryCheck.requireId(clusterId, answer.header());
        if (answer.header().raftTerm() < term) {
            throw OperatorException.of(ExitCode.ERROR, "the watch reconnected to a member with an older raft term");
        }
        term = answer.header().raftTerm();
        Instant seen = clock.instant();
        for (WatchEvent event : answer.events()) {
            if (!unfinished.isEmpty() && revisionOf(event) != revisionOf(unfinished.getFirst())) {
                finish(seen);
            }
            unfinished.add(event);
        }
        if (!answer.fragment() && !unfinished.isEmpty()) {
            finish(seen);
        }
        if (answer.fragment() && answer.events().size() <= MAX_EVENTS_OF_FAST_FRAGMENT) {
            active = seen;
        }
    }

    private static long revisionOf(WatchEvent event) {
        return event.keyValue().modRevision();
    }

    private void finish(Instant seen) {
        SavedRevision next = new SavedRevision(revisionOf(unfinished.getFirst()), complete, seen, unfinished);
        unfinished.clear();
        compareOnce(next.revision() == revision ? next.fingerprint() : 0);
        if (next.revision() > revision + 1) {
            throw new GapException("etcd did not report revision " + (revision + 1));
        }
        if (next.revision() > revision) {
            awaitRoom();
            revisions.add(next);
            bytes += next.size();
        }
        revision = next.revision();
        fingerprint = next.fingerprint();
        active = clock.instant();
        settle();
        if (bytes >= MAX_BYTES) {
            notifyAll();
        }
    }

    /** A cluster that was restored or built again can have the same ID and the same revisions. */
    private void compareOnce(long found) {
        if (!compared && fingerprint != BackupPosition.UNKNOWN && found != fingerprint) {
            throw HistoryCheck.otherHistory(revision);
        }
        compared = true;
    }

    private void awaitRoom() {
        try {
            while (bytes >= MAX_BYTES && failure.isEmpty()) {
                wait();
            }
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
        requireWorking();
    }

    synchronized long revision() {
        return revision;
    }

    /**
     * Takes the answer to a linearizable read.
     *
     * @param asked when the read was begun
     * @param before the revision that had been received by then
     */
    synchronized void confirm(ResponseHeader header, Instant asked, long before) {
        HistoryCheck.requireId(clusterId, header);
        HistoryCheck.requireRevision(before, header);
        if (awaited.isEmpty()) {
            awaited = Optional.of(new Reading(header.revision(), asked));
            active = asked;
        } else if (revisions.isEmpty() && active.plus(MAX_STALL).isBefore(asked)) {
            stalled = true;
            throw OperatorException.of(ExitCode.ERROR, "the watch has delivered nothing since revision " + revision);
        }
        settle();
    }

    private void settle() {
        if (awaited.isPresent() && awaited.get().revision() <= revision) {
            complete = awaited.get().time();
            awaited = Optional.empty();
        }
    }

    /** Whether the watch was given up because it reported nothing while the cluster's revision rose. */
    synchronized boolean hasStalled() {
        return stalled;
    }

    synchronized boolean isFull() {
        return bytes >= MAX_BYTES;
    }

    /** Ends the receiving. What has come so far can still be taken. The first failure counts. */
    synchronized void fail(RuntimeException thrown) {
        failure = failure.or(() -> Optional.of(thrown));
        notifyAll();
    }

    synchronized Optional<RuntimeException> failure() {
        return failure;
    }

    synchronized void requireWorking() {
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** Waits for {@code pause}, unless there is no more room or the receiving ends. */
    synchronized void await(Duration pause) throws InterruptedException {
        long end = System.nanoTime() + pause.toNanos();
        for (long left = pause.toNanos();
                left > 0 && bytes < MAX_BYTES && failure.isEmpty();
                left = end - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    /** Removes all whole revisions. */
    synchronized ChangeBatch take(long access, Map<Long, Long> leases) {
        ChangeBatch batch =
                new ChangeBatch(new BackupPosition(revision, complete, fingerprint, access), revisions, leases);
        revisions = new ArrayList<>();
        bytes = 0;
        notifyAll();
        return batch;
    }
}

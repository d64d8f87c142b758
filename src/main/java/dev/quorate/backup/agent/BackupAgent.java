package dev.quorate.backup.agent;

import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.Series;
import dev.quorate.backup.destination.SeriesEnd;
import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.changes.ChangeHeader;
import dev.quorate.format.snapshot.SnapshotFile;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Saves all changes of a cluster to a destination until it is interrupted. */
public final class BackupAgent {

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_SNAPSHOT_PAUSE = Duration.ofMinutes(1);

    private final Supplier<DestinationWriter> targets;
    private final BackupAgentSettings settings;
    private final BackupAgentTools tools;
    private final Consumer<String> remember;
    private final HistoryCheck history;
    private final DestinationOwner owner;
    private final WatchStalls stalls = new WatchStalls();

    /** Whether it has ever saved to the destination. Until then a failure ends it, as the line may be wrong. */
    private boolean started;

    private boolean remembered;

    /** Whether a backlog has been copied from a snapshot since it last followed. The rest is left to the watch. */
    private boolean caughtUp;

    private Optional<String> gap = Optional.empty();
    private boolean gapReported;
    private String problem = "";

    /** The ID of the cluster that may begin the next series. */
    private long accepted;

    private Duration snapshotPause = Duration.ZERO;

    /** @param remember receives the destination once it has a backup */
    public BackupAgent(
            Supplier<DestinationWriter> targets,
            BackupAgentSettings settings,
            BackupAgentTools tools,
            Consumer<String> remember) {
        this.targets = targets;
        this.settings = settings;
        this.tools = tools;
        this.remember = remember;
        this.history = new HistoryCheck(tools);
        this.owner = new DestinationOwner(tools);
    }

    /** Returns when it is interrupted and has saved what it had received. */
    public void run() throws InterruptedException {
        try (history) {
            followUntilStopped();
        }
    }

    private void followUntilStopped() throws InterruptedException {
        while (true) {
            try {
                if (follow(targets.get())) {
                    return;
                }
            } catch (GapException e) {
                gap = Optional.of(e.reason());
                gapReported = false;
            } catch (OperatorException e) {
                if (!started) {
                    throw e;
                }
                report(e.failure().what());
                Sleeper.real().sleep(RETRY_PAUSE);
            }
        }
    }

    private void report(String what) {
        String kind = kind(what);
        if (!kind.equals(problem)) {
            tools.note().accept("warning: changes are not being saved: " + what + "; trying again");
        }
        problem = kind;
    }

    /** A message without its times, file names and IDs of requests, which do not make it new. */
    static String kind(String what) {
        return Stream.of(what.split("\\s+"))
                .filter(word -> word.chars().noneMatch(Character::isDigit))
                .collect(Collectors.joining(" "));
    }

    /** Returns true if it was stopped, and false if it must read again where the destination ends. */
    private boolean follow(DestinationWriter target) throws InterruptedException {
        try (DestinationLock claim = DestinationLock.take(target, tools.stateDirectory())) {
            SeriesSnapshots snapshots = new SeriesSnapshots(target, settings, tools);
            Optional<Series> newest;
            Optional<Continuation> from;
            try (BackupDestination destination = new BackupDestination(target.storage(), tools.stateDirectory())) {
                newest = destination.newest();
                from = continuation(destination, claim);
            }
            if (from.isEmpty()) {
                beginSeries(snapshots, claim, newest);
                return true;
            }
            if (catchUp(snapshots, claim, from.get())) {
                return false;
            }
            try (ChangeFeed feed = feed(from.get())) {
                feed.start(stalls.requestFrom(from.get().position().revision()));
                feed.saveAllLeases();
                copy(snapshots, claim, from.get(), feed, _ -> {});
                return true;
            }
        }
    }

    /** Empty if a new series must begin, and this cluster may begin it. */
    private Optional<Continuation> continuation(BackupDestination destination, DestinationLock claim)
            throws InterruptedException {
        Optional<SeriesEnd> end = destination.end();
        tools.clock().continueFrom(Instant.EPOCH);
        end.ifPresent(found -> claim.requireNoOtherAgent(found, tools.clock().instant()));
        if (gap.isEmpty()) {
            end.flatMap(SeriesEnd::problem).ifPresent(what -> tools.note().accept("warning: " + what));
            if (destination.isEmpty() && started) {
                throw new GapException("the earlier files have disappeared from the destination");
            }
        }
        if (gap.isEmpty() && !destination.isEmpty()) {
            Continuation from = history.require(
                    destination, Continuation.of(destination.newest().orElseThrow(), end), header());
            tools.clock().continueFrom(from.latestTime());
            tools.clock().setBack().ifPresent(reason -> {
                throw reason;
            });
            return Optional.of(from);
        }
        // After a refusal the gap is forgotten, because the cluster that owns the destination may return.
        Optional<String> reason = gap;
        ResponseHeader cluster = header();
        gap = Optional.empty();
        owner.require(destination, cluster, claim.agent());
        gap = reason;
        accepted = cluster.clusterId();
        return Optional.empty();
    }

    private ResponseHeader header() {
        return tools.client().get().keys().range(RangeRequest.HEALTH).header();
    }

    private void beginSeries(SeriesSnapshots snapshots, DestinationLock claim, Optional<Series> before)
            throws InterruptedException {
        if (gap.isPresent() && !gapReported) {
            tools.note().accept("warning: the backup has a gap: " + gap.get() + "; continuing from a new snapshot");
            gapReported = true;
        }
        pauseBeforeSnapshot();
        Instant now = tools.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        Instant id = before.map(series -> series.id().plusMillis(1))
                .filter(now::isBefore)
                .orElse(now);
        history.begin();
        try (SeriesSnapshots.Draft draft = snapshots.download(id);
                ChangeSpool spool = new ChangeSpool(tools.stateDirectory())) {
            draft.requireCluster(accepted);
            Continuation from = Continuation.after(draft.taken(), now, gap.orElse(""));
            try (ChangeFeed feed = feed(from)) {
                feed.start(new WatchStalls().requestFrom(from.position().revision()));
                spool.during(() -> snapshots.keep(draft), feed, draft.taken().access());
                gap = Optional.empty();
                started |= feed.received().failure().isPresent(); // The command is right: its snapshot has been saved.
                draft.deleteFiles();
                copy(snapshots, claim, from, feed, spool::drainTo);
            }
        }
    }

    /** Returns whether it has saved a long backlog. */
    private boolean catchUp(SeriesSnapshots snapshots, DestinationLock claim, Continuation from)
            throws InterruptedException {
        long saved = from.position().revision();
        long backlog = header().revision() - saved;
        if (caughtUp || backlog < SnapshotBacklog.MIN_REVISIONS || history.isCompacted(saved)) {
            return false;
        }
        pauseBeforeSnapshot();
        try (SeriesSnapshots.Draft draft = snapshots.download(from.last().series())) {
            draft.requireCluster(from.snapshot().clusterId());
            history.requireConnected(null);
            tools.note()
                    .accept("catching up on %d revisions from the history in a temporary snapshot".formatted(backlog));
            ChangeFileWriter writer = writer(claim, from, from::snapshot);
            new SnapshotBacklog(writer, from.position(), draft.taken().name().saved())
                    .copy(new SnapshotFile(draft.file()));
        }
        history.confirmedAt(System.nanoTime());
        caughtUp = true;
        return true;
    }

    /** Repeated failures must not make the cluster send one snapshot after another. */
    private void pauseBeforeSnapshot() throws InterruptedException {
        Sleeper.real().sleep(snapshotPause);
        snapshotPause = Collections.min(List.of(snapshotPause.multipliedBy(2).plusSeconds(1), MAX_SNAPSHOT_PAUSE));
    }

    private ChangeFeed feed(Continuation from) {
        return new ChangeFeed(
                tools.client().get(), history, from.snapshot().clusterId(), from.position(), tools.clock());
    }

    private ChangeFileWriter writer(DestinationLock claim, Continuation from, Supplier<SeriesSnapshots.Taken> newest) {
        return new ChangeFileWriter(
                claim.target(),
                from.last(),
                file -> new ChangeHeader(
                        file.text(),
                        tools.cluster(),
                        from.snapshot().clusterId(),
                        claim.agent(),
                        newest.get().name().text(),
                        from.gap()),
                tools.clock());
    }

    /** @param earlier writes the changes that have been taken from {@code feed} already */
    private void copy(
            SeriesSnapshots snapshots,
            DestinationLock claim,
            Continuation from,
            ChangeFeed feed,
            Consumer<ChangeFileWriter> earlier)
            throws InterruptedException {
        try (SnapshotTimer timer = new SnapshotTimer(snapshots, feed, from.snapshot())) {
            if (!from.whole()) {
                timer.hurry();
            }
            ChangeFileWriter writer = writer(claim, from, timer::newest);
            earlier.accept(writer);
            new ChangeCopier(claim.target(), feed, timer, writer, tools).run(() -> following(claim.target(), from));
        } finally {
            history.confirmedAt(feed.lastReading());
            if (feed.received().hasStalled()) {
                stalls.add(feed.received().revision());
            }
        }
    }

    private void following(DestinationWriter target, Continuation from) {
        if (!remembered) {
            remember.accept(target.destination());
        }
        remembered = true;
        started = true;
        caughtUp = false;
        problem = "";
        snapshotPause = Duration.ZERO;
        tools.note()
                .accept("saving the changes of %s after revision %d to %s with %s"
                        .formatted(
                                tools.cluster(),
                                from.position().revision(),
                                target.destination(),
                                ProgramVersion.description()));
    }
}

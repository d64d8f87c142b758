package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.backup.BackupPlace;
import dev.quorate.change.backup.Series;
import dev.quorate.change.backup.SeriesEnd;
import dev.quorate.format.changes.ChangeHeader;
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

/** Saves all changes of a cluster to a place until it is interrupted. */
final class Follower {

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_SNAPSHOT_PAUSE = Duration.ofMinutes(1);

    private final Supplier<FollowTarget> targets;
    private final FollowSettings settings;
    private final FollowerTools tools;
    private final Consumer<String> remember;

    /** Whether it has ever saved to the place. Until then a failure ends it, as the line may be wrong. */
    private boolean started;

    private Optional<String> gap = Optional.empty();
    private String problem = "";
    private Duration snapshotPause = Duration.ZERO;

    /** @param remember receives the place once it has a backup */
    Follower(Supplier<FollowTarget> targets, FollowSettings settings, FollowerTools tools, Consumer<String> remember) {
        this.targets = targets;
        this.settings = settings;
        this.tools = tools;
        this.remember = remember;
    }

    /** Returns when it is interrupted and has saved what it had received. */
    void run() throws InterruptedException {
        while (true) {
            try {
                follow(targets.get());
                return;
            } catch (GapException e) {
                gap = Optional.of(e.reason());
                tools.note().accept("warning: the backup has a gap: " + e.reason() + "; a new series begins");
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
            tools.note().accept("warning: no changes are saved: " + what + "; trying again");
        }
        problem = kind;
    }

    /** A message without its times, file names and IDs of requests, which do not make it new. */
    static String kind(String what) {
        return Stream.of(what.split("\\s+"))
                .filter(word -> word.chars().noneMatch(Character::isDigit))
                .collect(Collectors.joining(" "));
    }

    private void follow(FollowTarget target) throws InterruptedException {
        try (PlaceClaim claim = PlaceClaim.take(target, tools.home())) {
            SeriesSnapshots snapshots = new SeriesSnapshots(target, settings, tools);
            Continuation from = continuation(snapshots, claim);
            try (ChangeFeed feed =
                    new ChangeFeed(tools.client().get(), from.snapshot().clusterId(), from.position(), tools.clock())) {
                feed.start();
                try (SnapshotTimer timer = new SnapshotTimer(snapshots, feed, from.snapshot())) {
                    if (!from.whole()) {
                        timer.hurry();
                    }
                    ChangeFileWriter writer = new ChangeFileWriter(
                            target,
                            from.last(),
                            file -> new ChangeHeader(
                                    file.text(),
                                    tools.cluster(),
                                    from.snapshot().clusterId(),
                                    claim.follower(),
                                    timer.newest().name().text(),
                                    from.gap()),
                            tools.clock());
                    new ChangeCopier(target, feed, timer, writer, tools).run(() -> following(target, from));
                }
            }
        }
    }

    private Continuation continuation(SeriesSnapshots snapshots, PlaceClaim claim) throws InterruptedException {
        Optional<Series> newest;
        try (BackupPlace place = new BackupPlace(snapshots.target().storage(), tools.home())) {
            newest = place.newest();
            Optional<SeriesEnd> end = place.end();
            end.ifPresent(
                    found -> claim.requireNoOtherFollower(found, tools.clock().instant()));
            end.flatMap(SeriesEnd::problem).ifPresent(what -> tools.note().accept("warning: " + what));
            if (newest.isEmpty() && started && gap.isEmpty()) {
                throw new GapException("the earlier files have disappeared from the place");
            }
            if (newest.isPresent() && gap.isEmpty()) {
                return Continuation.of(newest.get(), end);
            }
        }
        return beginSeries(snapshots, newest);
    }

    private Continuation beginSeries(SeriesSnapshots snapshots, Optional<Series> before) throws InterruptedException {
        tools.client().get().keys().range(RangeRequest.HEALTH);
        Sleeper.real().sleep(snapshotPause);
        snapshotPause = Collections.min(List.of(snapshotPause.multipliedBy(2).plusSeconds(1), LONGEST_SNAPSHOT_PAUSE));
        Instant now = tools.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        Instant id = before.map(series -> series.id().plusMillis(1))
                .filter(now::isBefore)
                .orElse(now);
        Continuation first = Continuation.after(snapshots.take(id, _ -> {}), gap.orElse(""));
        gap = Optional.empty();
        return first;
    }

    private void following(FollowTarget target, Continuation from) {
        if (!started) {
            remember.accept(target.place());
        }
        started = true;
        problem = "";
        snapshotPause = Duration.ZERO;
        tools.note()
                .accept("saving the changes of %s after revision %d to %s"
                        .formatted(tools.cluster(), from.position().revision(), target.place()));
    }
}

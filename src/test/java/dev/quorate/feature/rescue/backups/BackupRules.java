package dev.quorate.feature.rescue.backups;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.Program;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.DestinationSurvey;
import dev.quorate.backup.destination.RestorePoint;
import dev.quorate.backup.destination.SelfCheckResult;
import dev.quorate.backup.destination.Series;
import dev.quorate.backup.destination.SnapshotName;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.changes.SnapshotHistory;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.etcd.GeneratedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Judges a continuous backup by what jetcd has read.
 *
 * <ol>
 *   <li>Every point that {@code snapshot list} offers is a state that the cluster had, each span is one history, and a time never
 *       gives later data.
 *   <li>{@code status} passes only while the backup is as current as it says.
 *   <li>What was saved and is younger than the retention span can still be restored.
 *   <li>The backup catches up once the faults have ended.
 *   <li>No gap and no difference is reported that does not exist.
 *   <li>A truncated snapshot is reported by its name, and an older one takes its place.
 * </ol>
 */
final class BackupRules {

    /** {@code status} rounds its figures down to seconds. */
    private static final Duration ROUNDING = Duration.ofSeconds(1);

    /** A revision that {@code status} has reported as saved, and a time at which it was the cluster's. */
    private record Saved(long revision, Instant current) {}

    private final BackupScenario scenario;
    private final SourceCluster cluster;
    private final BackupAgent agent;
    private final Destination destination;
    private final Path work;
    private final List<Saved> saved = new ArrayList<>();
    private final Set<Instant> seenSeries = new TreeSet<>();
    private int clockJumps;
    private int allowedGaps;

    BackupRules(BackupScenario scenario, SourceCluster cluster, BackupAgent agent, Destination destination, Path work) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.agent = agent;
        this.destination = destination;
        this.work = work;
    }

    static void require(int rule, boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError("rule " + rule + ": " + otherwise);
        }
    }

    /** Each jump of the agent's clock may shorten the retention span by one interval. */
    void clockJumped() {
        clockJumps++;
        allowGap();
    }

    /** Something happens after which the saved changes may not lead to the cluster's state. */
    void allowGap() {
        allowedGaps++;
    }

    /** Rule 5. Series are counted as they appear, because a gap is no longer listed once the series before it is pruned. */
    void judgeGaps() {
        destination.names().stream()
                .flatMap(name -> SnapshotName.parse(name).stream())
                .map(SnapshotName::series)
                .filter(this::counts)
                .forEach(seenSeries::add);
        require(
                5,
                seenSeries.size() <= allowedGaps + 1,
                "%d events can cause a gap, but the series are %s".formatted(allowedGaps, seenSeries));
    }

    /** If a fault of the destination prevents the first change file, nothing shows that the cluster continues the snapshot. */
    private boolean counts(Instant series) {
        return Collections.disjoint(scenario.events(), List.of(BackupScenario.Event.FULL, BackupScenario.Event.ABSENT))
                || Series.among(destination.names()).stream()
                        .anyMatch(each ->
                                each.id().equals(series) && !each.files().isEmpty());
    }

    /** Rule 5, while the agent is stopped. {@code latest} is the latest point. */
    void judgeDifferences(Path latest) throws Exception {
        requireNoGapWithinASeries();
        Program.Result difference = agent.console(cluster.endpoint()).run("snapshot", "diff", latest.toString());
        require(
                5,
                difference.status() == 0 && difference.output().isEmpty(),
                "snapshot diff reports " + difference.output() + difference.errorText());
        Path fresh = work.resolve("fresh.db");
        cluster.save(fresh);
        Program.Result drill = agent.consoleElsewhere().run("snapshot", "drill", fresh.toString());
        require(5, drill.status() == 0, "the drill of a new snapshot fails: " + drill.output() + drill.errorText());
    }

    /** A series can end before its changes have reached its last snapshots. Each of these is then rightly listed alone. */
    private void requireNoGapWithinASeries() throws IOException {
        List<JsonNode> spans = offered().orElseThrow();
        List<Series> all = Series.among(destination.names());
        for (Series series : all) {
            List<JsonNode> own = spans.stream()
                    .filter(span -> belongsTo(series, span))
                    .sorted(Comparator.comparingLong(
                            span -> span.path("firstRevision").asLong()))
                    .toList();
            boolean ended = !series.equals(all.getLast());
            require(
                    5,
                    own.stream()
                            .skip(1)
                            .allMatch(
                                    span -> ended && span.path("firstRevision").equals(span.path("lastRevision"))),
                    "a series is listed with a gap: " + own);
        }
    }

    private static boolean belongsTo(Series series, JsonNode span) {
        Instant from = Instant.parse(span.path("from").asText());
        return series.snapshots().stream().anyMatch(name -> name.saved().equals(from));
    }

    /** After a restore to a much earlier revision, the latest point must be named. */
    void copyLatest(Path copy) {
        Program console = agent.consoleElsewhere();
        Program.Result copied = console.run("snapshot", "copy", destination.location(), copy.toString());
        if (copied.status() != 0) {
            String latest = "--rev " + cluster.timeline().current().revision();
            require(
                    6,
                    allowedGaps > 0 && copied.errorText().contains(latest + " for the latest point"),
                    copied.errorText());
            console.succeeds("snapshot", "copy", destination.location(), copy.toString(), latest.replace(' ', '='));
        }
    }

    /** Rule 6, while the agent is stopped. Damages the newest snapshot, if its series has an older one. */
    void judgeTruncatedSnapshot() throws Exception {
        List<SnapshotName> snapshots =
                Series.among(destination.names()).getLast().snapshots();
        if (snapshots.size() < 2) {
            return;
        }
        String name = snapshots.getLast().text();
        destination.truncate(name);
        Program.Result verify = agent.consoleElsewhere().run("snapshot", "verify", destination.location());
        require(
                6,
                verify.status() != 0 && verify.errorText().contains(name),
                "verify does not name " + name + ": " + verify.errorText());
        Path copy = work.resolve("from-older.db");
        copyLatest(copy);
        require(
                6,
                digest(new SnapshotFile(copy)) == cluster.timeline().current().digest(),
                "the older snapshot leads to other keys");
    }

    /** Rule 2. Returns whether {@code status} passes, and the backup has the present state of the cluster. */
    boolean judgeStatus() throws Exception {
        Instant asked = Instant.now();
        Program.Result status = agent.console(cluster.endpoint()).run("status", "-w", "json");
        JsonNode backup = new ObjectMapper().readTree(status.output()).findParent("lag_seconds");
        if (status.status() != 0 || backup == null) {
            return false;
        }
        long revision = backup.path("revision").asLong();
        Duration lag = Duration.ofSeconds(backup.path("lag_seconds").asLong());
        require(2, lag.compareTo(Duration.ofSeconds(scenario.s3() ? 60 : 15)) <= 0, "status passes with " + backup);
        Instant complete = asked.minus(lag).minus(ROUNDING);
        Path copy = work.resolve("copy-" + System.nanoTime() + ".db");
        Program.Result copied = agent.consoleElsewhere()
                .run("snapshot", "copy", destination.location(), copy.toString(), "--rev=" + revision);
        require(2, copied.status() == 0, "status passes with " + backup + ", but " + copied.errorText());
        List<Timeline.Period> periods = cluster.timeline().having(revision, digest(new SnapshotFile(copy)));
        Files.delete(copy);
        require(1, !periods.isEmpty(), "the cluster never had the saved revision " + revision);
        Timeline.Period last = periods.getLast();
        require(
                2,
                last.until().isAfter(complete),
                "status says %s, but that state ended at %s".formatted(backup, last.until()));
        saved.add(new Saved(revision, complete));
        return last.state().revision() == cluster.timeline().current().revision()
                && last.until().equals(Instant.MAX);
    }

    /** The spans that {@code snapshot list} offers; empty if the destination cannot be read. */
    Optional<List<JsonNode>> offered() throws IOException {
        Program.Result list = agent.consoleElsewhere().run("snapshot", "list", destination.location(), "-w", "json");
        return list.status() == 0
                ? Optional.of(new ObjectMapper()
                        .readTree(list.output()).findValues("span").stream()
                                .distinct()
                                .toList())
                : Optional.empty();
    }

    /** Rule 3. */
    void judgeRetention() throws IOException {
        Optional<List<JsonNode>> spans = offered()
                .filter(_ -> !(destination instanceof DirectoryDestination)
                        || Files.isDirectory(Path.of(destination.location())));
        Instant start = Instant.now()
                .minus(scenario.span())
                .plus(scenario.every().multipliedBy(scenario.every().toHours() > 0 ? 0 : clockJumps));
        for (Saved each : spans.isPresent() ? saved : List.<Saved>of()) {
            boolean kept = spans.get().stream()
                    .anyMatch(span -> span.path("firstRevision").asLong() <= each.revision()
                            && each.revision() <= span.path("lastRevision").asLong());
            require(3, kept || each.current().isBefore(start), "%s is no longer in %s".formatted(each, spans.get()));
        }
    }

    /** Rule 4. */
    void judgeCatchUp() throws Exception {
        Instant end = Instant.now().plus(Duration.ofMinutes(3));
        while (!judgeStatus()) {
            require(4, Instant.now().isBefore(end), "the backup does not catch up");
            agent.start(cluster.endpoint());
            Thread.sleep(Duration.ofSeconds(scenario.s3() ? 4 : 1));
        }
    }

    /** Rule 1, while the agent is stopped. Returns the number of points. */
    int judgePoints() throws Exception {
        List<JsonNode> spans = offered().orElseThrow();
        require(1, !spans.isEmpty(), "nothing can be restored");
        int points = 0;
        try (var backupDestination =
                new BackupDestination(new LocalStorage(destination.files()), new StateDirectory(work))) {
            DestinationSurvey survey = backupDestination.verify();
            require(
                    1,
                    !survey.checks().containsValue(SelfCheckResult.FAILED),
                    "the self-check fails: " + survey.problems());
            for (JsonNode span : spans) {
                NavigableMap<Long, Integer> digests = digests(backupDestination, span);
                require(
                        1,
                        cluster.timeline().periods().stream()
                                .anyMatch(period -> period.state().ends(digests)),
                        "the cluster never had the history " + span);
                points += digests.size();
            }
            judgeTimes(backupDestination);
        }
        return points;
    }

    private static NavigableMap<Long, Integer> digests(BackupDestination destination, JsonNode span) throws Exception {
        Instant series = destination.series().stream()
                .filter(each -> belongsTo(each, span))
                .findFirst()
                .orElseThrow()
                .id();
        NavigableMap<Long, Integer> digests = new TreeMap<>();
        for (long revision = span.path("firstRevision").asLong();
                revision <= span.path("lastRevision").asLong();
                revision++) {
            var point = new RestorePoint(series, 0, "", revision, Instant.now(), List.of());
            digests.put(revision, digest(destination.snapshot(point).file()));
        }
        return digests;
    }

    /** A time may be refused. If the clock was wrong, it may also be answered with a warning. */
    private void judgeTimes(BackupDestination destination) throws Exception {
        List<Timeline.Period> periods = cluster.timeline().periods();
        for (int index = 1; index < periods.size(); index += 5) {
            Instant time = periods.get(index).from();
            try {
                RestorePoint point = destination.at(time);
                boolean existed =
                        cluster
                                .timeline()
                                .having(
                                        point.revision(),
                                        digest(destination.snapshot(point).file()))
                                .stream()
                                .anyMatch(period -> !period.from().isAfter(time));
                require(
                        1,
                        existed || (clockJumps > 0 && !point.warnings().isEmpty()),
                        "--at %s gives the later %s".formatted(time, point));
            } catch (OperatorException e) {
                require(1, e.failure().exitCode() == ExitCode.ERROR, e.failure().what());
            }
        }
    }

    private static int digest(SnapshotFile file) throws Exception {
        SortedMap<byte[], String> keys = new TreeMap<>(Arrays::compareUnsigned);
        try (BoltDatabase database = file.open()) {
            SnapshotHistory.read(
                    database,
                    event -> keys.compute(
                            event.keyValue().key().unsafeArray(),
                            (_, _) -> event.type() == WatchEvent.Type.PUT
                                    ? GeneratedHistory.describe(event.keyValue())
                                    : null));
        }
        return List.copyOf(keys.values()).hashCode();
    }
}

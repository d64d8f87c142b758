package dev.quorate.feature.rescue.backups;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.Program;
import dev.quorate.backup.destination.Series;
import dev.quorate.feature.rescue.backups.BackupScenario.Event;
import dev.quorate.testing.Transcript;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/** Applies the events of a scenario while the cluster is changed, and has the backup judged after each. */
final class BackupRun implements AutoCloseable {

    private final BackupScenario scenario;
    private final Destination destination;
    private final Path directory;
    private final Transcript transcript;
    private final Random random;
    private final SourceCluster cluster;
    private final BackupAgent agent;
    private final BackupRules rules;
    private boolean stopped;
    private boolean clockWrong;

    BackupRun(long seed, Destination destination, Path directory, Transcript transcript) throws Exception {
        this.scenario = BackupScenario.of(seed);
        this.destination = destination;
        this.directory = directory;
        this.transcript = transcript;
        this.random = new Random(seed);
        this.cluster = new SourceCluster(scenario.version(), seed);
        this.agent = new BackupAgent(scenario, destination, directory.resolve("home"), transcript);
        this.rules = new BackupRules(scenario, cluster, agent, destination, directory);
    }

    /** Returns the number of points that were compared. */
    int run() throws Exception {
        cluster.change(5);
        if (scenario.raisedBy() > 0) {
            restoreRaised(scenario.raisedBy());
            cluster.change(random.nextInt(3));
        }
        cluster.save(directory.resolve("early.db"));
        agent.start(cluster.endpoint());
        rules.judgeCatchUp();
        for (Event event : scenario.events()) {
            transcript.add(
                    event + " at revision " + cluster.timeline().current().revision());
            apply(event);
            if (!stopped) {
                agent.start(cluster.endpoint());
            }
            cluster.change(1 + random.nextInt(5));
            pause();
            rules.judgeStatus();
            rules.judgeRetention();
            rules.judgeGaps();
        }
        transcript.add(
                "the faults end at revision " + cluster.timeline().current().revision());
        apply(Event.FAULTS_END);
        cluster.change(2);
        rules.judgeCatchUp();
        agent.close();
        rules.judgeRetention();
        rules.judgeGaps();
        int points = rules.judgePoints();
        Path latest = directory.resolve("latest.db");
        rules.copyLatest(latest);
        rules.judgeDifferences(latest);
        restoreLatestWithEtcdutl(latest);
        rules.judgeTruncatedSnapshot();
        return points;
    }

    private void pause() throws InterruptedException {
        Thread.sleep((scenario.s3() ? 4 : 1) * (500 + random.nextInt(1500)));
    }

    private void apply(Event event) throws Exception {
        switch (event) {
            case HUGE_DELETE -> cluster.deleteHugePrefix();
            case COMPACTION -> {
                rules.allowGap();
                cluster.compact();
            }
            case USER_CHANGE -> cluster.addUser();
            case RESTORE_BY_QUORATE -> restoreByQuorate();
            case RESTORE_BY_ETCDUTL -> restoreByEtcdutl();
            case RESTORE_RAISED -> {
                rules.allowGap();
                restoreRaised(1_000_000_000);
            }
            case SECOND_CLUSTER -> followSecondCluster();
            case CLOCK_BACK -> setClock(Duration.ofMinutes(-10));
            case CLOCK_AHEAD -> setClock(Duration.ofDays(2));
            case AGENT_STOPPED -> {
                agent.close();
                stopped = true;
            }
            case AGENT_KILLED -> kill();
            case SLOW, FULL, ABSENT, APPEND_ONLY -> destination.setFault(event);
            case FAULTS_END -> {
                destination.setFault(event);
                setClock(Duration.ZERO);
                stopped = false;
            }
        }
    }

    private void setClock(Duration ahead) {
        if (clockWrong || !ahead.isZero()) {
            rules.clockJumped();
        }
        clockWrong = !ahead.isZero();
        agent.setClock(ahead);
    }

    /** Nothing happens if the destination cannot be read, or the point has just been pruned. */
    private void restoreByQuorate() throws Exception {
        List<JsonNode> spans = rules.offered().orElse(List.of());
        if (spans.isEmpty()) {
            return;
        }
        JsonNode span = spans.get(random.nextInt(spans.size()));
        long revision = random.nextLong(
                span.path("firstRevision").asLong(), span.path("lastRevision").asLong() + 1);
        Path data = directory.resolve("restored");
        Program.Result restore = agent.consoleElsewhere()
                .withTrailingOptions(cluster.restoreFlags(data))
                .with("PATH", EtcdBinaries.etcd(scenario.version()).getParent() + ":" + System.getenv("PATH"))
                .run("snapshot", "restore", destination.location(), "--rev=" + revision);
        transcript.add("restore of revision " + revision + ": " + restore.errorText());
        if (restore.status() == 0) {
            rules.allowGap();
            cluster.restartWith(data);
        }
    }

    /** The new history reaches the same revision, and ends with the same deletion, before the agent can notice the restore. */
    private void restoreByEtcdutl() throws Exception {
        cluster.change(2);
        cluster.lockUntil(0);
        long revision = cluster.timeline().current().revision();
        pause();
        rules.allowGap();
        cluster.restoreWithEtcdutl(directory.resolve("early.db"));
        cluster.change(2);
        boolean reachable = revision - cluster.timeline().current().revision() < 500; // not after a raise
        cluster.lockUntil(random.nextInt(4) > 0 && reachable ? revision : 0);
    }

    /** As after a disaster: the snapshot is a little older than the cluster. */
    private void restoreRaised(long amount) throws Exception {
        Path snapshot = directory.resolve("to-raise.db");
        Timeline.State saved = cluster.timeline().current();
        cluster.save(snapshot);
        cluster.change(2);
        cluster.restoreRaised(snapshot, saved, amount);
    }

    /** Its agent starts while ours is stopped. The rules notice if it saves anything. */
    private void followSecondCluster() throws Exception {
        agent.close();
        try (var other = new SourceCluster(scenario.version(), random.nextLong());
                var intruder = new BackupAgent(scenario, destination, directory.resolve("other home"), transcript)) {
            other.change(8);
            intruder.start(other.endpoint());
            Instant end = Instant.now().plusSeconds(15);
            Waits.await("the other agent exits")
                    .until(() -> !intruder.runs() || Instant.now().isAfter(end));
        }
    }

    private void kill() throws Exception {
        agent.close();
        setClock(Duration.ZERO);
        Process process = agent.startProcess(cluster.endpoint());
        try {
            for (int left = random.nextInt(8); left >= 0; left--) {
                Thread.sleep(random.nextInt(300));
                cluster.change(1);
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
        // The cluster ID of a series is in its change files, so a series that has none yet cannot be continued.
        List<Series> series = Series.among(destination.names());
        if (!series.isEmpty() && series.getLast().files().isEmpty()) {
            rules.allowGap();
        }
    }

    /** The other points are read with Quorate's reader. This one is read by etcdutl, etcd and jetcd. */
    private void restoreLatestWithEtcdutl(Path file) throws Exception {
        Timeline.State expected = cluster.timeline().current();

        cluster.restoreWithEtcdutl(file);
        BackupRules.require(
                1,
                cluster.timeline().current().is(expected.revision(), expected.digest()),
                "the latest point is not the latest state");
    }

    @Override
    public void close() {
        try (cluster) {
            agent.close();
        }
    }
}

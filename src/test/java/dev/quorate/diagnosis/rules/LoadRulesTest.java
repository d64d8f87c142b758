package dev.quorate.diagnosis.rules;

import static dev.quorate.diagnosis.load.SampleTraffic.calls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.load.HostLoad;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.load.MemberLoad;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.load.SampleTraffic;
import dev.quorate.diagnosis.load.SlowLog;
import dev.quorate.diagnosis.load.Traffic;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation.Answer;
import dev.quorate.diagnosis.result.Observation.Subject;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadRulesTest {

    private static final Traffic LOGINS =
            SampleTraffic.of(calls("Authenticate", 12), calls("Range", 12), "process_cpu_seconds_total 0.9");
    private static final Traffic QUIET = SampleTraffic.of(calls("Range", 12));

    private static BrokenCluster serving() {
        return new BrokenCluster().serving().serving().serving();
    }

    private static PathTrial trial(Subject path, long millis, long fairMillis) {
        return new PathTrial(path, "", Answer.YES, "", Duration.ofMillis(millis), Duration.ofMillis(fairMillis));
    }

    private static MemberLoad member(boolean slow, Traffic traffic, String... host) {
        return new MemberLoad(
                "etcd1",
                slow,
                traffic,
                Optional.of(new HostLoad(List.of(host))),
                SlowLog.NONE,
                Optional.empty(),
                Optional.of(1000L));
    }

    private static Diagnosis diagnose(BrokenCluster cluster, MemberLoad member, PathTrial... paths) {
        return DiagnosisRules.assess(cluster.evidence().with(new LoadEvidence(List.of(paths), List.of(member))))
                .diagnosis();
    }

    @Test
    void aLoginThatTimesOutUnderAFloodOfLoginsIsNotHealthy() {
        Diagnosis found = diagnose(
                serving(),
                member(true, LOGINS, "seconds 200", "client 12 4000 10.0.0.7 "),
                trial(Subject.LOGIN, 2600, 900));

        assertThat(found.condition()).isEqualTo(ClusterCondition.OVERLOADED);
        assertThat(String.join("\n", found.reasons()))
                .contains(
                        "a login took 2.6 s",
                        "too many logins: 12/s",
                        "Authenticate 12/s",
                        "10.0.0.7 (12 connections, 2.0 kB/s)");
        assertThat(found.steps()).singleElement().extracting(Advice::action).isEqualTo(Action.REDUCE_LOAD);
    }

    @Test
    void aBusyMachineAloneChangesNothing() {
        Diagnosis found = diagnose(
                serving(), member(true, QUIET), trial(Subject.LOGIN, 3000, 3000), trial(Subject.READ, 5000, 2000));

        assertThat(found).isEqualTo(serving().diagnosis());
    }

    @Test
    void aTimeoutWithoutAKnownCauseIsNotHealthy() {
        Diagnosis found = diagnose(serving(), member(true, QUIET), trial(Subject.READ, 5000, 5000));

        assertThat(found.condition()).isEqualTo(ClusterCondition.OVERLOADED);
        assertThat(found.next()).startsWith("host logs --explain");
    }

    @Test
    void loadThatNobodyNoticesIsOnlyMentioned() {
        Diagnosis found = diagnose(serving(), member(false, LOGINS));

        assertThat(found.healthy()).isTrue();
        assertThat(found.reasons()).anyMatch(reason -> reason.contains("too many logins"));
        assertThat(found.advice()).isEmpty();
    }

    @Test
    void theAmountsOfALargeClusterAreNoStrain() {
        Metrics large = Metrics.parse("etcd_debugging_mvcc_watcher_total 20000\nprocess_open_fds 3000");
        Metrics later = Metrics.parse(
                "etcd_debugging_mvcc_watcher_total 20000\nprocess_open_fds 3000\n" + calls("Range", 3000));

        assertThat(new Traffic(new MetricsPeriod(large, later, Duration.ofSeconds(1))).strained())
                .isFalse();
        assertThat(LOGINS.strained()).isTrue();
    }

    @Test
    void membersThatAreTooBusyToAnswerNeedLessLoadRatherThanMoreTime() {
        Diagnosis found =
                diagnose(new BrokenCluster().unanswering().unanswering().unanswering(), member(true, LOGINS));

        assertThat(found.condition()).isEqualTo(ClusterCondition.OVERLOADED);
        assertThat(found.steps()).singleElement().extracting(Advice::action).isEqualTo(Action.REDUCE_LOAD);
    }

    @Test
    void namesThrottlingTheDeviceItsWritersAndTimeoutsThatFit() {
        Traffic stalling = SampleTraffic.of(
                "process_cpu_seconds_total 0.2",
                "etcd_disk_wal_fsync_duration_seconds_count 4",
                "etcd_disk_wal_fsync_duration_seconds_sum 6",
                "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"1.024\"} 0",
                "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"2.048\"} 4",
                "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 4");
        MemberLoad member = member(
                true,
                stalling,
                "seconds 200",
                "throttled 18 20 200 /etcd.service",
                "device 1900 /dev/sdb1",
                "writer 80000000 77 pg dump\t/srv/all.sql");

        assertThat(String.join("\n", diagnose(serving(), member).reasons()))
                .contains(
                        "slow disk on etcd1: WAL fsync takes 1.5 s",
                        "/dev/sdb1, which is busy 95 % of the time; other writers: pg dump (PID 77, 40 MB/s, /srv/all.sql)",
                        "heartbeat-interval 500 and election-timeout 5000",
                        "limit of 20 % of a CPU on the cgroup /etcd.service, in 90 %");
    }

    @Test
    void aGatewayThatIsOffIsMentionedButHealthy() {
        var off = new PathTrial(
                Subject.GATEWAY, "etcd1", Answer.NO, "the JSON gateway is off", Duration.ZERO, Duration.ZERO);

        Diagnosis found = diagnose(serving(), member(false, QUIET), off);

        assertThat(found.healthy()).isTrue();
        assertThat(found.reasons()).containsExactly("etcd1: the JSON gateway is off");
    }

    @Test
    void aLimitThatOtherProcessesUseUpIsNotEtcds() {
        MemberLoad member = member(true, QUIET, "seconds 200", "throttled 18 20 2000 /");

        assertThat(diagnose(serving(), member, trial(Subject.LOGIN, 3000, 3000)))
                .isEqualTo(serving().diagnosis());
    }

    @Test
    void manyIdleConnectionsDoNotExplainWhyAMemberIsSilent() {
        Metrics large = Metrics.parse("process_open_fds 3000");
        var idle = new Traffic(new MetricsPeriod(large, large, Duration.ofSeconds(2)));
        BrokenCluster silent = new BrokenCluster().unanswering().unanswering().unanswering();

        assertThat(diagnose(silent, member(true, idle))).isEqualTo(silent.diagnosis());
    }

    @Test
    void loginsThatWaitForSomethingElseAreNoFlood() {
        Metrics waiting = Metrics.parse("""
                grpc_server_started_total{grpc_method="Authenticate"} 20
                grpc_server_handled_total{grpc_method="Authenticate"} 10
                """);

        assertThat(new Traffic(new MetricsPeriod(waiting, waiting, Duration.ofSeconds(2))).strained())
                .isFalse();
    }

    @Test
    void aFewStallsInALongLifeAreNoStrain() {
        Traffic old = SampleTraffic.of(
                "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"1.024\"} 99999995",
                "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 100000000",
                "etcd_disk_wal_fsync_duration_seconds_count 100000000");

        assertThat(old.strained()).isFalse();
    }

    @Test
    void aPathThatFailsIsNotHealthy() {
        var failed = new PathTrial(
                Subject.WATCH, "etcd1", Answer.UNKNOWN, "invalid auth token", Duration.ZERO, Duration.ZERO);

        Diagnosis found = diagnose(serving(), member(false, QUIET), failed);

        assertThat(found.condition()).isEqualTo(ClusterCondition.UNVERIFIED);
        assertThat(found.next()).startsWith("host logs --explain");
    }

    @Test
    void saysThatAMemberWaitsForTheDatabase() {
        Traffic sending = SampleTraffic.of(
                "etcd_network_snapshot_send_inflights_total{To=\"3\"} 1", "etcd_mvcc_db_total_size_in_bytes 2e9");

        assertThat(diagnose(new BrokenCluster().serving().serving().unanswering(), member(false, sending))
                        .reasons())
                .anyMatch(reason -> reason.startsWith("etcd1: it is sending its database (2.0 GB) to a member"));
    }

    @Test
    void watchersThatLagAreClientsThatSuffer() {
        Traffic lagging = SampleTraffic.of(
                "etcd_debugging_mvcc_watcher_total 15000", "etcd_debugging_mvcc_slow_watcher_total 3000");

        assertThat(diagnose(serving(), member(false, lagging)).steps())
                .extracting(Advice::action)
                .containsExactly(Action.REDUCE_LOAD);
    }

    @Test
    void waitsForAMemberThatIsReceivingTheDatabase() {
        MemberLoad leader = member(false, SampleTraffic.of("etcd_network_snapshot_send_inflights_total 1"));

        assertThat(diagnose(new BrokenCluster().serving().serving().unanswering(), leader)
                        .steps())
                .extracting(Advice::action)
                .containsExactly(Action.WAIT_FOR_TRANSFER);
        assertThat(diagnose(new BrokenCluster().serving().serving().stopped(2, 9), leader)
                        .next())
                .isEqualTo("cluster up prod --start-only");
    }

    @Test
    void aDiskThatStallsIsNotBlamedOnTheNetwork() {
        MemberLoad stalled =
                member(true, SampleTraffic.syncing(Map.of("etcd1", 4.0)).get("etcd1"));

        assertThat(diagnose(new BrokenCluster().serving().serving().leaderless(2, 9), stalled)
                        .advice())
                .singleElement()
                .extracting(Advice::effect)
                .asString()
                .startsWith("for etcd1: the disk stalls");
        assertThat(diagnose(new BrokenCluster().serving().serving().stopped(2, 9), stalled)
                        .next())
                .isEqualTo("cluster up prod --start-only");
    }

    @Test
    void aGatewayThatHangsIsNotHealthy() {
        Diagnosis found = diagnose(
                serving(),
                member(false, QUIET),
                new PathTrial(Subject.GATEWAY, "etcd1", Answer.UNKNOWN, "", Duration.ofSeconds(5), Duration.ZERO));
        assertThat(found.healthy()).isFalse();
        assertThat(found.next()).contains("max-concurrent-streams");
    }

    @Test
    void namesTheProcessesThatLeaveEtcdNoCpuTime() {
        String[] host = {"seconds 200", "waited 6000000000", "rival 190 77 gzip"};

        Diagnosis starved =
                diagnose(serving(), member(false, SampleTraffic.of("process_cpu_seconds_total 0.02"), host));
        Diagnosis busy = diagnose(serving(), member(false, SampleTraffic.of("process_cpu_seconds_total 0.5"), host));

        assertThat(starved.reasons().getFirst()).contains("short of CPU", "gzip (PID 77, 95 % of a CPU)");
        assertThat(starved.next()).startsWith("stop or limit the other processes");
        assertThat(busy.reasons()).noneMatch(reason -> reason.contains("short of CPU"));
    }

    @Test
    void namesADefragmentation() {
        assertThat(diagnose(serving(), member(true, SampleTraffic.of(calls("Defragment", 1))))
                        .next())
                .startsWith("let the defragmentation finish");
    }

    @Test
    void reportsMemoryThatTheDatabaseDoesNotExplain() {
        String memory = "process_resident_memory_bytes 2000000000";

        assertThat(diagnose(serving(), member(false, SampleTraffic.of(memory))).reasons())
                .anyMatch(text -> text.contains("2.0 GB of memory"));
        assertThat(diagnose(
                                serving(),
                                member(false, SampleTraffic.of(memory, "etcd_mvcc_db_total_size_in_bytes 400000000")))
                        .reasons())
                .isEmpty();
    }

    @Test
    void memoryIsNotBlamedForATimeout() {
        assertThat(diagnose(
                                serving(),
                                member(false, SampleTraffic.of("process_resident_memory_bytes 2000000000")),
                                trial(Subject.READ, 5000, 5000))
                        .next())
                .startsWith("host logs");
    }
}

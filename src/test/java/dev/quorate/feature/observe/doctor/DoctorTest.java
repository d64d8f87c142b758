package dev.quorate.feature.observe.doctor;

import static dev.quorate.diagnosis.check.SampleReadings.header;
import static dev.quorate.diagnosis.check.SampleReadings.member;
import static dev.quorate.diagnosis.check.SampleReadings.readings;
import static dev.quorate.diagnosis.check.SampleReadings.silent;
import static dev.quorate.diagnosis.check.SampleReadings.status;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.check.SampleReadings;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.StrayFiles;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.LeaseCount;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import dev.quorate.session.health.RevisionGap;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.health.UncomparedMember;
import dev.quorate.session.health.V2Keys;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorTest {

    private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");
    private static final long CLUSTER = 7;
    private static final long GIGABYTE = 1L << 30;

    /** Three members of a healthy cluster that tests spoil. */
    private final List<MemberReadings> members = new ArrayList<>(Stream.of(1, 2, 3)
            .map(number -> readings(number, status(CLUSTER, 1000)))
            .toList());

    private MemberHashes hashes = new MemberHashes(100, Map.of(), RevisionGap.NONE, List.of());
    private Optional<LeaseCount> leases = Optional.empty();
    private Optional<Instant> lastSnapshot = Optional.of(NOW.minusSeconds(60));
    private List<SizeLog.Entry> sizes = List.of();
    private List<HostReply<Readings.HostFiles>> hosts = List.of();
    private Optional<HostEvidence> firstHost = Optional.empty();

    @Test
    void findsNothingWrongWithAHealthyCluster() {
        assertThat(findings()).isEmpty();
    }

    @Test
    void tellsWhenOneMoreFailureStopsTheCluster() {
        members.set(1, silent(2));

        assertThat(findings())
                .containsExactly(
                        "warning degraded: the cluster is available, but at least one member is unavailable",
                        "warning etcd2: unreachable: connection refused",
                        "warning the cluster cannot tolerate another failure: 2 of 3 voting members are healthy,"
                                + " and quorum is 2");
    }

    @Test
    void putsALostQuorumFirst() {
        members.set(1, silent(2));
        members.set(2, silent(3));

        assertThat(findings().getFirst()).isEqualTo("blocker no quorum: too few members are responding");
    }

    @Test
    void tellsOfAMemberThatKnowsRemovedMembers() {
        MemberList own = new MemberList(
                header(CLUSTER),
                List.of(member(1), member(2), member(3), new Member(9, "gone", List.of(), List.of(), false)));
        MemberReadings third = members.get(2);
        members.set(
                2,
                new MemberReadings(
                        third.state(), third.metrics(), third.certificate(), Optional.of(own), third.readiness()));

        assertThat(findings())
                .containsExactly("blocker etcd3: this member has a different member list than the others: etcd1, etcd2,"
                        + " etcd3, gone");
    }

    @Test
    void tellsOfAMemberThatIsFarBehind() {
        members.set(2, readings(3, status(CLUSTER, 1000, 9000, 10, 10)));
        members.set(1, readings(2, status(CLUSTER, 20000, 20000, 10, 10)));
        members.set(0, readings(1, status(CLUSTER, 20000, 20000, 10, 10)));

        assertThat(findings()).containsExactly("warning etcd3: the member is 11000 entries behind the leader");
    }

    @ParameterizedTest
    @CsvSource({
        "1.96, blocker etcd1: its database is 98 % full: 2.1 GB of 2.1 GB",
        "1.70, warning etcd1: its database is 85 % full: 1.8 GB of 2.1 GB",
    })
    void tellsOfAFullDatabase(double gigabytes, String finding) {
        long size = (long) (gigabytes * GIGABYTE);
        members.set(
                0, readings(1, status(CLUSTER, 1000, 1000, size, size), "etcd_server_quota_backend_bytes 2147483648"));

        assertThat(findings()).containsExactly(finding);
    }

    @Test
    void tellsOfADatabaseThatIsMostlyEmpty() {
        members.set(0, readings(1, status(CLUSTER, 1000, 1000, 500 << 20, 200 << 20)));

        assertThat(findings())
                .containsExactly("warning etcd1: the database is fragmented: only 210 MB of 524 MB is in use");
    }

    /** Conditions of the alerts that etcd ships for Prometheus, by the metrics that raise them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        etcd_disk_wal_fsync_duration_seconds    | 2.048 | blocker etcd1: slow disk: WAL fsync takes up to 2.0 s (it should stay below 10 ms)
        etcd_disk_wal_fsync_duration_seconds    | 0.768 | warning etcd1: slow disk: WAL fsync takes up to 766 ms (it should stay below 10 ms)
        etcd_disk_wal_fsync_duration_seconds    | 0.016 | note etcd1: slow disk: WAL fsync takes up to 16 ms (it should stay below 10 ms)
        etcd_disk_backend_commit_duration_seconds | 0.512 | warning etcd1: slow disk: a database commit takes up to 511 ms (it should stay below 25 ms)
        etcd_network_peer_round_trip_time_seconds | 0.400 | warning etcd1: slow network: a round trip to etcd2 takes up to 399 ms
        """)
    void tellsOfSlowDisksAndNetworks(String histogram, double seconds, String finding) {
        members.set(0, readings(1, status(CLUSTER, 1000), """
            %1$s_bucket{To="2",le="%2$s"} 0
            %1$s_bucket{To="2",le="%3$s"} 100
            %1$s_bucket{To="2",le="+Inf"} 100
            """.formatted(histogram, seconds * 0.8, seconds)));

        assertThat(findings()).containsExactly(finding);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        grpc_server_handled_total{grpc_method="Put",grpc_code="OK"} 97;grpc_server_handled_total{grpc_method="Put",grpc_code="Unavailable"} 3  | warning etcd1: 3% of the Put requests are failing
        grpc_server_handled_total{grpc_method="Put",grpc_code="OK"} 90;grpc_server_handled_total{grpc_method="Put",grpc_code="Internal"} 10    | blocker etcd1: 10% of the Put requests are failing
        etcd_server_proposals_failed_total 100                                              | warning etcd1: 10 write proposals per second are failing
        etcd_server_leader_changes_seen_total 5                                             | warning etcd1: the leader changed about 5 times in 15 minutes
        etcd_network_peer_sent_failures_total{To="2"} 4                                     | warning etcd1: the member cannot send messages to another member
        process_open_fds 900;process_max_fds 1024                                           | warning etcd1: the member has 900 open files, and its limit is 1024
        """)
    void tellsWhatTheMetricsSay(String lines, String finding) {
        members.set(0, readings(1, status(CLUSTER, 1000), lines.replace(';', '\n')));

        assertThat(findings()).containsExactly(finding);
    }

    @Test
    void doesNotJudgeByAHandfulOfCalls() {
        members.set(0, readings(1, status(CLUSTER, 1000), """
            grpc_server_handled_total{grpc_method="Put",grpc_code="Unavailable"} 1
            etcd_disk_wal_fsync_duration_seconds_bucket{le="8"} 1
            etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 1
            """));

        assertThat(findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "23, blocker etcd1: the server certificate expires in less than a day",
        "25, blocker etcd1: the server certificate expires in 1 day",
        "49, blocker etcd1: the server certificate expires in 2 days",
    })
    void warnsOfACertificateThatExpiresSoon(int hours, String finding) {
        var certificate = new KnownCertificate("etcd1", Optional.empty(), "1", NOW.plus(Duration.ofHours(hours)));
        MemberReadings first = members.getFirst();
        members.set(
                0,
                new MemberReadings(
                        first.state(),
                        first.metrics(),
                        Optional.of(certificate),
                        first.memberList(),
                        first.readiness()));

        assertThat(findings()).containsExactly(finding);
    }

    @Test
    void findsADiskThatBecameTooSlowForManyObservations() {
        String page = """
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 100000
                etcd_disk_wal_fsync_duration_seconds_bucket{le="1"} 100000
                etcd_disk_wal_fsync_duration_seconds_bucket{le="2"} 10000""";
        var period = new MetricsPeriod(Metrics.parse(page + 0), Metrics.parse(page + 2), Duration.ofSeconds(3));
        members.set(
                0,
                new MemberReadings(
                        members.getFirst().state(),
                        Optional.of(period),
                        Optional.empty(),
                        Optional.empty(),
                        Readiness.READY));

        assertThat(findings())
                .singleElement()
                .asString()
                .startsWith("blocker etcd1: slow disk: WAL fsync takes up to 1.5 s");
    }

    @Test
    void findsDifferentDataUnusedLeasesAndAnOldSnapshot() {
        Map<Endpoint, Integer> reported = members.stream()
                .collect(Collectors.toMap(
                        member -> member.state().endpoint().orElseThrow(),
                        member -> member.name().equals("etcd2") ? 1 : 2));
        hashes = new MemberHashes(9, reported, RevisionGap.NONE, List.of());
        leases = Optional.of(new LeaseCount(4000, 50, 48));
        lastSnapshot = Optional.of(NOW.minus(Duration.ofDays(3)));

        assertThat(findings())
                .containsExactly(
                        "blocker a member has damaged data (hashes at revision 9: etcd1 2, etcd2 1 (differs), etcd3 2)",
                        "warning the newest known snapshot is 3d old",
                        "warning there are 4000 leases, of which 48 of the first 50 have no keys");
    }

    @Test
    void judgesGrowthByRecordedSizesRatherThanByABurst() {
        members.set(
                0,
                readings(
                        1,
                        status(CLUSTER, 1000),
                        "etcd_server_quota_backend_bytes 1e9\netcd_mvcc_db_total_size_in_use_in_bytes 1e7"));
        assertThat(findings()).singleElement().asString().contains("the database will be full in 16 minutes");

        sizes = List.of(new SizeLog.Entry(NOW.minusSeconds(3600), 1, 20_000, 15_000));

        assertThat(findings()).isEmpty();
    }

    @Test
    void makesNoForecastForHoursFromSeconds() {
        members.set(
                0,
                readings(
                        1,
                        status(CLUSTER, 1000),
                        "etcd_server_quota_backend_bytes 1e9\netcd_mvcc_db_total_size_in_use_in_bytes 1e6"));

        assertThat(findings()).isEmpty();
    }

    @Test
    void findsAFullDiskAndAnOverdueScheduleButNoRouteProblemToADeadMember() {
        members.set(2, silent(3));
        var schedule = new ScheduleStatus(
                Duration.ofHours(1), "/backups", "", true, 3, Optional.of(Duration.ofHours(5)), "ok", false);
        firstHost = Optional.of(new HostEvidence(
                ServiceStatus.State.RUNNING,
                20_000_000L,
                Duration.ofSeconds(-90),
                new StrayFiles(Map.of("/data/core", 90_000_000L), Optional.empty()),
                List.of()));
        var host = new Readings.HostFiles(List.of(), Optional.of(schedule), List.of(), Optional.empty());
        hosts = List.of(new HostReply<>("etcd1", Optional.of(host), Optional.empty()));

        assertThat(findings())
                .filteredOn(finding -> finding.contains("etcd1"))
                .containsExactly(
                        "blocker etcd1: only 20 MB of disk space is free, but the member needs 268 MB",
                        "blocker etcd1: the clock of etcd1 is 90s behind",
                        "warning etcd1: snapshot schedule: the newest snapshot is 5h old",
                        "warning etcd1: files that are not part of etcd's data use 90 MB in its data directory:"
                                + " /data/core (90 MB)");
    }

    @Test
    void advisesNoChangeOfMembersWithoutAQuorum() {
        members.subList(1, 3).clear();
        members.add(MemberReadings.of(new MemberState(
                new Member(9, "", List.of("https://b:2380"), List.of(), false),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO)));
        members.add(silent(3));

        assertThat(examined(Optional.empty()))
                .hasSize(4)
                .extracting(Finding::remedy)
                .allMatch(remedy -> remedy.contains("recover") && !remedy.contains("member "));
    }

    @Test
    void callsMembersThatCannotBeSeenUnknownIfTheClusterDecides() {
        members.set(1, silent(2));
        members.set(2, silent(3));

        assertThat(examined(Optional.of(true)))
                .allMatch(finding -> finding.severity() == Severity.NOTE)
                .filteredOn(finding -> finding.message().startsWith("not seen from here"))
                .hasSize(2);
    }

    @Test
    void warnsIfNoBackupIsKnown() {
        lastSnapshot = Optional.empty();

        assertThat(findings()).containsExactly("warning no snapshot or continuous backup of this cluster was found");
    }

    @Test
    void warnsOfAMemberWhoseHashTimedOut() {
        var late = new UncomparedMember("etcd3", UncomparedMember.Reason.TIMED_OUT, "no hash within 10s");
        hashes = new MemberHashes(100, Map.of(), RevisionGap.NONE, List.of(late));

        assertThat(findings())
                .containsExactly("warning " + ClusterCondition.UNVERIFIED.text()
                        + "; not checked on etcd3: data hashes (no hash within 10s)");
        assertThat(unknown()).contains("corrupt");
    }

    @Test
    void aCheckWithoutItsReadingIsUnknown() {
        assertThat(unknown()).doesNotContain("slow-fsync", "raft-lag", "disk-space");

        members.set(0, MemberReadings.of(members.getFirst().state()));
        assertThat(unknown()).contains("slow-fsync", "open-files").doesNotContain("raft-lag");

        members.set(1, silent(2));
        assertThat(unknown()).contains("raft-lag");

        var failure = Failure.of(ExitCode.BAD_CONNECTION, "no route to host");
        hosts = List.of(new HostReply<>("etcd1", Optional.empty(), Optional.of(failure)));
        assertThat(unknown()).contains("host-clock", "drift", "force-new-cluster-flag");
    }

    private List<String> unknown() {
        return outcomes(Optional.empty()).stream()
                .filter(CheckOutcome::unknown)
                .map(CheckOutcome::id)
                .toList();
    }

    private List<CheckOutcome> outcomes(Optional<Boolean> decides) {
        ClusterState state = new ClusterState(
                CLUSTER, members.stream().map(MemberReadings::state).toList(), decides);
        var readings = new Readings(
                members,
                new Readings.Store(Optional.of(true), leases, V2Keys.NONE, Readings.Store.NONE.applications()),
                new Readings.Backups(lastSnapshot, List.of()),
                new Readings.Hosts(hosts, List.of(), Map.of()),
                List.of());
        ClusterEvidence evidence =
                SampleReadings.with(SampleReadings.evidence(state, hashes, readings, NOW), firstHost, sizes);
        return DoctorReport.of(DiagnosisRules.assess(evidence), List.of(), UsableHints.ALL, Set.of())
                .outcomes();
    }

    private List<Finding> examined(Optional<Boolean> decides) {
        return new DoctorReport(Diagnosis.of(ClusterCondition.HEALTHY), outcomes(decides), Set.of())
                .shown().stream().map(DoctorReport.Entry::finding).toList();
    }

    /** As severity, place and message; remedies are for people. */
    private List<String> findings() {
        return examined(Optional.empty()).stream()
                .peek(finding -> assertThat(finding.remedy()).isNotEmpty())
                .map(finding -> finding.severity().word() + " "
                        + (finding.location().toString().isEmpty() ? "" : finding.location() + ": ")
                        + finding.message())
                .toList();
    }
}

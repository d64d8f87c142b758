package dev.quorate.feature.observe.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus.DowngradeInfo;
import dev.quorate.adapter.etcd.EndpointStatus.Storage;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.MassDeletion;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.reading.KnownCertificate;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.ViewGolden;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusViewsTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Map<String, Integer> CERTIFICATE_DAYS = Map.of("etcd1", 89, "etcd2", -1);
    private static final String A = "https://10.0.0.1:2379";
    private static final String B = "https://10.0.0.2:2379";
    private static final String C = "https://10.0.0.3:2379";

    @Test
    void showsAHealthyCluster() throws Exception {
        check("healthy", three().answering(A, 1, 2, 98).answering(B, 2, 2, 100).answering(C, 3, 2, 100));
    }

    @Test
    void showsADeadMemberAndAnAlarm() throws Exception {
        check(
                "wounded",
                three().answering(A, 1, 1, 100, "memberID:1 alarm:NOSPACE ")
                        .answering(B, 2, 1, 100, "memberID:1 alarm:NOSPACE "));
    }

    @Test
    void saysThatTheQuotaIsUnknownThoughItIsReached() throws Exception {
        check("quota-unknown", three().answering(A, 1, 1, 100, "memberID:1 alarm:NOSPACE "), Map.of());
    }

    @Test
    void warnsBeforeTheQuotaIsReached() throws Exception {
        FakeCluster cluster =
                three().answering(A, 1, 2, 98).answering(B, 2, 2, 100).answering(C, 3, 2, 100);

        check("nearly-full", cluster, Map.of(new Endpoint(A), 25_000L));
    }

    @Test
    void showsHowFarADowngradeIsAndWhoIsNotReady() throws Exception {
        var downgrade = Optional.of(new DowngradeInfo(true, "3.6.0"));
        FakeCluster cluster = three().answering(A, 1, 2, 98)
                .answering(B, 2, 2, 100)
                .storing(A, new Storage("3.6.0", 2_147_483_648L, downgrade))
                .storing(B, new Storage("3.7.0", 0, downgrade));

        check(
                "downgraded",
                cluster,
                Map.of(new Endpoint(A), 2_147_483_648L),
                Map.of(new Endpoint(B), "linearizable read: etcdserver: request timed out"));
    }

    @Test
    void showsThatTheQuorumIsLost() throws Exception {
        check("lost", three().answering(A, 1, 0, 100));
    }

    @Test
    void showsEndpointsWhenNoneAnswers() throws Exception {
        check("silent", three());
    }

    @Test
    void namesTheMembersThatWereStartedWithinTheLastHour() throws Exception {
        ClusterState state = (ClusterState) ClusterProbe.probe(
                three().answering(A, 1, 2, 98).answering(B, 2, 2, 100).answering(C, 3, 2, 100), Duration.ofSeconds(2));
        Map<String, Integer> uptimes = Map.of("etcd1", 59, "etcd2", 3600, "etcd3", 720);
        List<MemberReadings> members = state.members().stream()
                .map(member -> readings(
                        member,
                        MemberReadings.START_TIME + " " + (NOW.getEpochSecond() - uptimes.get(member.name())),
                        Readiness.READY))
                .toList();

        assertThat(new MembersReport(
                                Optional.empty(),
                                state,
                                Readings.of(members, Readings.Backups.NONE),
                                NOW,
                                KnownBackups.NONE,
                                DiagnosisRules.diagnose(state))
                        .recentStarts())
                .contains("recently started members: etcd3 12 min ago; etcd1 less than 1 min ago");
    }

    private static FakeCluster three() {
        return new FakeCluster(A, B).member(1, "etcd1", A).member(2, "etcd2", B).member(3, "etcd3", C);
    }

    private static void check(String name, FakeCluster cluster) throws InterruptedException {
        check(name, cluster, Map.of(new Endpoint(A), 2_147_483_648L, new Endpoint(B), 25_000L));
    }

    private static void check(String name, FakeCluster cluster, Map<Endpoint, Long> quotas)
            throws InterruptedException {
        check(name, cluster, quotas, Map.of());
    }

    private static void check(
            String name, FakeCluster cluster, Map<Endpoint, Long> quotas, Map<Endpoint, String> unready)
            throws InterruptedException {
        StatusReport report = switch (ClusterProbe.probe(cluster, Duration.ofSeconds(2))) {
            case ProbeResult.Nothing nothing ->
                new UnreachableReport(
                        Optional.of("prod"), nothing.replies(), DiagnosisRules.diagnose(nothing), Optional.empty());
            case ClusterState state ->
                new MembersReport(
                        Optional.of("prod"),
                        atOneSpeed(state),
                        readings(atOneSpeed(state), quotas, unready),
                        NOW,
                        KnownBackups.NONE,
                        DiagnosisRules.assess(ClusterEvidence.ofEndpoints(
                                        state,
                                        "",
                                        new ServingEvidence(
                                                Optional.empty(),
                                                MemberHashes.NONE,
                                                Map.of(),
                                                MassDeletion.Search.NONE,
                                                quotas,
                                                0),
                                        Optional.empty(),
                                        LocalRecords.NONE))
                                .diagnosis());
        };
        ViewGolden.of(StatusViewsTest.class).check(name, report.view());
    }

    private static Readings readings(ClusterState state, Map<Endpoint, Long> quotas, Map<Endpoint, String> unready) {
        return Readings.of(
                state.members().stream()
                        .map(member -> readings(
                                member,
                                member.endpoint()
                                        .map(quotas::get)
                                        .map(quota -> MemberQuotas.METRIC + " " + quota)
                                        .orElse(""),
                                member.endpoint()
                                        .map(unready::get)
                                        .map(Readiness::notReady)
                                        .orElse(Readiness.READY)))
                        .toList(),
                Readings.Backups.NONE);
    }

    private static MemberReadings readings(MemberState member, String metrics, Readiness readiness) {
        return new MemberReadings(
                member,
                Optional.of(new MetricsPeriod(Metrics.NONE, Metrics.parse(metrics), Duration.ZERO)),
                Optional.ofNullable(CERTIFICATE_DAYS.get(member.name()))
                        .map(days -> new KnownCertificate(
                                member.name(), Optional.empty(), "1", NOW.plus(Duration.ofDays(days)))),
                Optional.empty(),
                readiness);
    }

    private static ClusterState atOneSpeed(ClusterState state) {
        List<MemberState> members = state.members().stream()
                .map(seen -> new MemberState(
                        seen.member(), seen.endpoint(), seen.status(), seen.failure(), Duration.ofNanos(1_234_567)))
                .toList();
        return new ClusterState(state.clusterId(), members, state.decides());
    }

    @Test
    void namesAnExpiredClientCertificateIfNoEndpointResponds() {
        var nothing = new ProbeResult.Nothing(List.of());
        var report = new UnreachableReport(
                Optional.empty(), List.of(), DiagnosisRules.diagnose(nothing), Optional.of(Instant.EPOCH));

        assertThat(catchThrowableOfType(OperatorException.class, report::requireWorking)
                        .failure()
                        .hint())
                .isEqualTo("your client certificate expired at 1970-01-01 00:00 UTC; run recover");
    }

    @Test
    void aMemberThatRefusesTheLoginWithoutALeaderHasResponded() {
        var refusal = new Failure("etcdserver: no leader", Hint.NONE, ExitCode.BAD_CONNECTION, Refusal.NO_LEADER);
        var nothing = new ProbeResult.Nothing(List.of(new Reply.Failed<>(new Endpoint(A), Duration.ZERO, refusal)));
        var report = new UnreachableReport(
                Optional.empty(), nothing.replies(), DiagnosisRules.diagnose(nothing), Optional.empty());

        assertThat(catchThrowableOfType(OperatorException.class, report::requireWorking))
                .hasMessageStartingWith("no member that responded has a leader");
    }
}

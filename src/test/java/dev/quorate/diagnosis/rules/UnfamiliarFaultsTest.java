package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.log.LogLine;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.load.RefusedRequests;
import dev.quorate.diagnosis.load.SampleTraffic;
import dev.quorate.diagnosis.load.Traffic;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Advice that follows from comparing a member with its past, its peers or the member list. */
class UnfamiliarFaultsTest {

    @Test
    void aChangeReplacesTheAdviceToWaitLonger() {
        Diagnosis found = changed(new BrokenCluster().unanswering());

        assertThat(found.next()).startsWith("for etcd1: undo it");
        assertThat(found.verdict()).doesNotContain("unknown");
        assertThat(new BrokenCluster().unanswering().diagnosis().verdict()).startsWith("unknown");
    }

    @Test
    void aChangeIsTheLeadForAnUnknownError() {
        assertThat(changed(new BrokenCluster().ended("listen unix /a: bind: no such file or directory"))
                        .next())
                .startsWith("for etcd1: undo it");
    }

    @Test
    void aChangeIsNotBlamedWhileTheMemberWaitsForAQuorum() {
        Diagnosis found =
                changed(new BrokenCluster().unanswering().stopped(2, 10).stopped(2, 10));

        assertThat(found.next()).isEqualTo("cluster up prod --start-only");
        assertThat(found.reasons()).doesNotContain("etcd1: edited");
    }

    private static Diagnosis changed(BrokenCluster cluster) {
        cluster.runs = new RunEvidence(
                new RunReports(
                        Map.of("etcd1", List.of(SampleFacts.of(HostFact.Kind.CHANGED, "edited", "undo it"))), Map.of()),
                Optional.empty(),
                Map.of("etcd1", new RecentErrors(List.of(), 2)));
        return DiagnosisRules.assess(cluster.evidence()
                        .with(LocalRecords.NONE.with(
                                List.of(), Map.of("cluster up prod --start-only", DryRunResult.CHANGES))))
                .diagnosis();
    }

    @ParameterizedTest
    @CsvSource({"1, recover force-new-cluster", "2, --dial-timeout"})
    void onlyFreshlyRestoredDataIsGivenUpForItsClusterId(long term, String advice) {
        var cluster = new BrokenCluster();
        for (long id = 1; id <= 3; id++) {
            var data = new DataDirectory(
                    MemberFixtures.log(id, term, 10), Optional.of(MemberFixtures.database(3, false)), Optional.empty());
            cluster.unanswering(MemberFixtures.findings(Optional.of(data), "", List.of()));
        }

        assertThat(cluster.diagnosis().next()).contains(advice);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "10, 0"})
    void aKnownErrorGetsAStepWhileItGoesOn(int age, int steps) {
        Diagnosis found = logging("tls: client didn't provide a certificate", age);

        assertThat(found.steps()).hasSize(steps);
        assertThat(found.next() + found.reasons()).containsOnlyOnce("connect with --cert");
    }

    @Test
    void noFirewallIsBlamedForAnAddressThatTheHostLacks() {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .serving()
                .stopped(with(SampleFacts.of(HostFact.Kind.ADDRESS, "lost", "assign it")))
                .with(new PeerLink(
                        "etcd1",
                        "etcd3",
                        new Endpoint("http://10.0.0.3:2380"),
                        PeerLink.Result.UNREACHABLE,
                        "no response"));

        assertThat(cluster.diagnosis().next()).startsWith("for etcd3: assign it");
    }

    @Test
    void aDisarmedAlarmIsNotQuoted() {
        assertThat(logging("etcdserver: no space", 5).reasons()).isEmpty();
    }

    private static Diagnosis logging(String error, int age) {
        BrokenCluster cluster = new BrokenCluster().serving().serving().serving();
        var line = new LogLine(
                LogLine.Level.ERROR,
                "failed",
                error,
                Optional.of(LocalRecords.NONE.now().minusSeconds(age)));
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.empty(),
                Map.of("etcd1", new RecentErrors(List.of(new RecentErrors.Repeated(line, 3)), 0)));
        return cluster.diagnosis();
    }

    @ParameterizedTest
    @CsvSource({
        "etcd1, https://10.0.0.1:2380, true",
        "etcd1, http://127.0.0.1:2380, true",
        "etcd1, http://0.0.0.0:2380, false",
        "etcd2, https://10.0.0.1:2380, false"
    })
    void aListedPeerUrlMustMeetItsMemberAndItsProtocol(String member, String listening, boolean healthy) {
        ClusterEvidence all = new BrokenCluster().serving().serving().evidence();
        MemberEvidence first = all.members().getFirst();
        MemberState was = first.state().orElseThrow();
        var state = new MemberState(
                new Member(1, "etcd1", List.of("https://10.0.0.1:2380"), List.of(), false),
                was.endpoint(),
                was.status(),
                was.failure(),
                was.latency());
        var settings = new ObservedSettings(
                member,
                new EtcdVersion(3, 5, 30),
                List.of(SettingEntry.inEffect("listen-peer-urls", "flag", listening)),
                ObservedSettings.Coverage.NONE,
                "");
        var evidence = new ClusterEvidence(
                all.subject(),
                all.client(),
                List.of(
                        new MemberEvidence("etcd1", Optional.of(state), true, first.host(), "", Optional.empty()),
                        all.members().getLast()),
                all.site(),
                all.past(),
                all.records(),
                all.depth(),
                new SettingComparison(List.of(settings), Map.of()),
                Readings.NONE);

        assertThat(DiagnosisRules.assess(evidence).diagnosis().healthy()).isEqualTo(healthy);
    }

    @Test
    void failedSnapshotsPointToARoleOnlyWithAuthentication() {
        Traffic traffic =
                SampleTraffic.of("grpc_server_handled_total{grpc_code=\"Unknown\",grpc_method=\"Snapshot\"} 9");

        assertThat(new RefusedRequests(traffic, true).remedies())
                .containsExactly("give the job a user with the root role");
        assertThat(new RefusedRequests(traffic, false).causes("etcd1")).isEmpty();
    }

    @Test
    void anAdoptedClusterIsNotCalledNewForLackOfARecord() {
        var cluster = new BrokenCluster()
                .stopped(MemberFixtures.findings(Optional.empty(), "initial cluster has duplicate url", List.of()));
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")))
                        .withEtcd(EtcdSpec.DEFAULT.withSource(new EtcdSpec.Source.Package(List.of("etcd-server"))))));

        assertThat(cluster.runs.isAdopted()).as("a package counts too").isTrue();
        assertThat(cluster.diagnosis().condition()).isEqualTo(ClusterCondition.DATA_LOST);
    }

    @Test
    void settingsThatCouldNotBeReadAreListedAsUnchecked() {
        var settings = new ObservedSettings(
                "etcd1", new EtcdVersion(3, 5, 30), List.of(), ObservedSettings.Coverage.NONE, "timed out");
        ClusterEvidence evidence =
                new BrokenCluster().serving().evidence().with(new SettingComparison(List.of(settings), Map.of()));

        assertThat(Observation.notChecked(new EvidenceObservations(evidence).unchecked()))
                .contains("not checked on etcd1: settings (timed out)");
    }

    @Test
    void aDiskThatDoctorCallsSlowDoesNotPassAsChecked() {
        assertThat(new BrokenCluster()
                        .serving()
                        .measured(Map.of("etcd1", 1), Map.of("etcd1", 0.055))
                        .diagnosis()
                        .reasons())
                .anyMatch(reason -> reason.contains("55 ms"));
    }

    @Test
    void aFailingMemberIsComparedWithTheVersionOfTheOthers() {
        assertThat(new BrokenCluster()
                        .running("3.7.3")
                        .running("3.7.3")
                        .ended("panic: not implemented")
                        .diagnosis()
                        .reasons())
                .anyMatch(reason -> reason.contains("the responding members run 3.7"));
    }

    @Test
    void copiesOfOneMemberAreNoQuorum() {
        MemberFindings copy = with(SampleFacts.of(HostFact.Kind.COPIED_DATA, "a copy", ""));

        assertThat(new BrokenCluster()
                        .unanswering(with())
                        .unanswering(copy)
                        .unanswering(copy)
                        .diagnosis()
                        .next())
                .startsWith("recover force-new-cluster");
    }

    private static MemberFindings with(HostFact... obstacles) {
        return StartRulesTest.blocked(MemberFixtures.data(2, 10, Optional.empty()), obstacles);
    }
}

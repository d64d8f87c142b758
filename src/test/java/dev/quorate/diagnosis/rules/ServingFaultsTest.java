package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.log.RecurringFaults;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.check.SampleReadings;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.Metrics;
import dev.quorate.session.health.MetricsPeriod;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults of clusters in which every member answers Quorate. */
class ServingFaultsTest {

    private final BrokenCluster cluster =
            new BrokenCluster().serving().serving().serving();

    @Test
    void namesTheRequestsThatAreRefusedAndTheirLimit() {
        assertThat(with(refusing("InvalidArgument", 9), "max-txn-ops", "64").reasons())
                .hasSize(3)
                .startsWith(
                        "etcd1: since it started, it has refused 9 of 10 Txn requests with InvalidArgument, and still does")
                .contains("etcd1: its max-txn-ops is 64 (flag)");
        assertThat(refusing("InvalidArgument", 9).diagnosis().next()).contains("split the transaction");
        assertThat(refusing("InvalidArgument", 1).diagnosis().reasons()).isEmpty();
        assertThat(refusing("OK", 9).diagnosis().reasons()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"PermissionDenied, 1", "OutOfRange, 0"})
    void onlyAForbiddenCompactionNeedsAStep(String code, int steps) {
        assertThat(MemberFixtures.counting(
                                cluster,
                                "etcd1",
                                "grpc_server_handled_total{grpc_code=\"%s\",grpc_method=\"Compact\"} 9".formatted(code))
                        .diagnosis()
                        .steps())
                .hasSize(steps);
    }

    private BrokenCluster refusing(String code, int count) {
        return MemberFixtures.counting(
                cluster,
                "etcd1",
                "grpc_server_started_total{grpc_method=\"Txn\"} 10",
                "grpc_server_handled_total{grpc_code=\"%s\",grpc_method=\"Txn\"} %d".formatted(code, count));
    }

    @Test
    void showsAWarningOfDoctorWithoutChangingTheCondition() {
        Diagnosis found = reading(Optional.of(new MemberList(
                SampleReadings.header(1),
                cluster.evidence().state().orElseThrow().listed())));

        assertThat(found.healthy()).isTrue();
        assertThat(found.reasons())
                .singleElement()
                .asString()
                .startsWith("etcd1: the leader changed about 5 times in 15 minutes; check the");
    }

    @Test
    void isNotHealthyIfAMemberDoesNotReportItsMemberList() {
        assertThat(reading(Optional.empty()).condition()).isEqualTo(ClusterCondition.UNVERIFIED);
    }

    private Diagnosis reading(Optional<MemberList> list) {
        ClusterEvidence evidence = cluster.evidence();
        var period = new MetricsPeriod(
                Metrics.NONE, Metrics.parse("etcd_server_leader_changes_seen_total 5"), Duration.ofSeconds(1));
        List<MemberReadings> members = evidence.state().orElseThrow().members().stream()
                .map(member -> new MemberReadings(member, Optional.of(period), Optional.empty(), list, Readiness.READY))
                .toList();
        return DiagnosisRules.assess(evidence.with(
                        evidence.depth(),
                        new Readings(
                                members, Readings.Store.NONE, Readings.Backups.NONE, Readings.Hosts.NONE, List.of())))
                .diagnosis();
    }

    @Test
    void aMemberThatWouldNotSurviveARestartIsNotHealthy() {
        Diagnosis found = with(
                cluster, "name", "etcd1", SampleFacts.of(HostFact.Kind.AT_RISK, "db was deleted", "save a snapshot"));

        assertThat(found.condition()).isEqualTo(ClusterCondition.AT_RISK);
        assertThat(found.next()).startsWith("for etcd1: save a snapshot");
    }

    @Test
    void reportsDataThatIsOnlyInMemory() {
        assertThat(with(cluster, "name", "etcd1", SampleFacts.of(HostFact.Kind.VOLATILE, "in memory"))
                        .reasons())
                .containsExactly("etcd1: in memory");
    }

    @Test
    void aProcessThatCouldNotBeReadIsListedAsNotChecked() {
        assertThat(with(cluster, "name", "etcd1", SampleFacts.of(HostFact.Kind.UNKNOWN, "hidden"))
                        .unchecked())
                .contains(Observation.unknown(Observation.Subject.PROCESS, "etcd1", "hidden"));
    }

    @Test
    void aPeerUrlIsWrongIfTheSettingsAndAConnectionAgree() {
        assertThat(with(cluster, "listen-peer-urls", "http://10.0.0.1:2390").healthy())
                .isTrue();

        cluster.with(new PeerLink(
                "etcd1", "etcd1", new Endpoint("http://10.0.0.1:2380"), PeerLink.Result.REFUSED, "refused"));

        assertThat(with(cluster, "listen-peer-urls", "http://10.0.0.1:2390").next())
                .contains("member update etcd1");
        assertThat(with(cluster, "listen-peer-urls", "http://0.0.0.0:2380").healthy())
                .isTrue();
    }

    @Test
    void aMemberIsNotBlamedIfAnotherThatIsDownHasItsPeerUrlInItsFiles() {
        var stopped = new BrokenCluster().serving().serving().stopped(2, 10).withFirstPeerUrl("http://10.0.0.1:2380");

        assertThat(ofThird(stopped, "http://10.0.0.1:2380").causes())
                .noneMatch(cause -> cause.member().equals("etcd1"));
        assertThat(ofThird(cluster.withFirstPeerUrl("http://10.0.0.1:2380"), "http://10.0.0.1:2380")
                        .next())
                .contains("member update etcd1");
    }

    @Test
    void aNameThatSeveralHostsHaveIsStated() {
        var stopped = new BrokenCluster().serving().serving().stopped(2, 10);

        assertThat(named(stopped, "a", "b", "b").reasons())
                .contains("etcd3: its name, b, is also that of another member");
        assertThat(named(stopped, "a", "b", "c").reasons()).noneMatch(reason -> reason.contains("its name"));
        assertThat(named(stopped, "$(POD)", "$(POD)", "$(POD)").reasons())
                .noneMatch(reason -> reason.contains("its name"));
    }

    private static Diagnosis named(BrokenCluster cluster, String... names) {
        List<ObservedSettings> members = IntStream.range(0, names.length)
                .mapToObj(index -> new ObservedSettings(
                        "etcd" + (index + 1),
                        new EtcdVersion(3, 5, 30),
                        List.of(SettingEntry.inEffect("name", "flag", names[index])),
                        ObservedSettings.Coverage.OPTIONS,
                        ""))
                .toList();
        return DiagnosisRules.assess(cluster.evidence().with(new SettingComparison(members, Map.of())))
                .diagnosis();
    }

    private static Diagnosis ofThird(BrokenCluster cluster, String peerUrl) {
        var member = new ObservedSettings(
                "etcd3",
                new EtcdVersion(3, 5, 30),
                List.of(SettingEntry.inEffect("listen-peer-urls", "flag", peerUrl)),
                ObservedSettings.Coverage.OPTIONS,
                "");
        return DiagnosisRules.assess(cluster.evidence().with(new SettingComparison(List.of(member), Map.of())))
                .diagnosis();
    }

    @Test
    void aMemberThatKeepsCrashingIsNotHealthyBetweenTwoCrashes() {
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.empty(),
                Map.of(
                        "etcd2",
                        new RecentErrors(List.of(), 0, new RecurringFaults(List.of("a", "b", "panic: c"), List.of()))));

        assertThat(cluster.diagnosis().condition()).isEqualTo(ClusterCondition.AT_RISK);
        assertThat(cluster.diagnosis().reasons()).singleElement().asString().contains("3 times", "panic: c");
    }

    /** Two processes with one member ID take each other's connections to the third member. */
    @Test
    void theNetworkIsNotBlamedForConnectionsThatWrongDataHasBroken() {
        var copy = StartRulesTest.blocked(
                MemberFixtures.data(2, 9, Optional.empty()),
                SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd1", ""));

        assertThat(losingTheSecond(cluster).next()).contains("repair the host's network link");
        assertThat(losingTheSecond(new BrokenCluster().serving().serving().stopped(copy))
                        .next())
                .isEqualTo("recover member etcd3 prod");
        assertThat(losingTheSecond(new BrokenCluster().serving().serving().foreign())
                        .next())
                .doesNotContain("network");
    }

    private static Diagnosis losingTheSecond(BrokenCluster members) {
        members.runs = new RunEvidence(
                RunReports.NONE,
                Optional.empty(),
                Map.of("etcd1", regaining("2"), "etcd2", regaining("1"), "etcd3", regaining("2")));
        return members.diagnosis();
    }

    private static RecentErrors regaining(String peer) {
        return new RecentErrors(List.of(), 0, new RecurringFaults(List.of(), Collections.nCopies(5, peer)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://:2379", "http://${IP}:${PORT}", "http://[", "http", "unix://a:0", ""})
    void aMalformedListenUrlDoesNotStopTheDiagnosis(String url) {
        assertThat(with(new BrokenCluster().stopped(2, 9).serving().serving().deciding(), "listen-client-urls", url)
                        .next())
                .isEqualTo("cluster up prod --start-only");
    }

    @Test
    void theClientUrlThatACopyHasAnnouncedIsNotBlamedOnTheOriginal() {
        var overwritten = new BrokenCluster().serving().serving().stopped(2, 9).withFirstNameOverwritten();

        assertThat(with(overwritten, "listen-client-urls", "https://10.0.0.1:2379")
                        .reasons())
                .isNotEmpty()
                .noneMatch(reason -> reason.contains("it advertises"));
    }

    @Test
    void aMemberWhoseFilesCouldNotBeCheckedIsNotCalledHealthy() {
        assertThat(with(cluster, "name", "etcd1", SampleFacts.of(HostFact.Kind.FILES_UNKNOWN, "timed out"))
                        .condition())
                .isEqualTo(ClusterCondition.UNVERIFIED);
    }

    @Test
    void aNameThatLeadsToAnotherMemberIsAFaultButAForwardedOneIsNot() {
        assertThat(resolving("10.0.0.3").next()).startsWith("for etcd2: correct one.test in DNS");
        assertThat(resolving("192.0.2.1").healthy()).isTrue();
    }

    private Diagnosis resolving(String address) {
        return cluster.with(
                        link("etcd1", "etcd1", "10.0.0.1"),
                        link("etcd3", "etcd3", "10.0.0.3"),
                        link("etcd2", "etcd1", address))
                .diagnosis();
    }

    private static PeerLink link(String from, String to, String address) {
        return new PeerLink(
                from, to, new Endpoint("http://one.test:2380"), PeerLink.Result.CONNECTED, "", List.of(address));
    }

    @Test
    void membersThatWaitForAQuorumHaveTheirPeerPortsChecked() {
        PeerLink own = link("etcd1", "etcd1", "10.0.0.1");
        BrokenCluster waiting = new BrokenCluster().unanswering().unanswering();
        assertThat(with(waiting.with(own), "listen-client-urls", "http://0.0.0.0:2380")
                        .reasons())
                .anyMatch(text -> text.contains("has its client port"));
        assertThat(waiting.with(own, new PeerLink("etcd2", "etcd1", own.url(), PeerLink.Result.REFUSED, "refused"))
                        .diagnosis()
                        .next())
                .contains("firewall");
    }

    @Test
    void unusedDataComesBeforeASnapshotThatNobodyHas() {
        BrokenCluster lost = new BrokenCluster().withoutData();
        lost.runs = new RunEvidence(
                new RunReports(
                        Map.of(
                                "etcd1",
                                List.of(SampleFacts.of(HostFact.Kind.OTHER_DATA, "/old has data", "set data-dir"))),
                        Map.of()),
                Optional.empty());
        assertThat(lost.diagnosis().next()).startsWith("for etcd1: set data-dir");
    }

    @ParameterizedTest
    @CsvSource({"4001, if a proxy should serve that URL", "2379, --dial-timeout"})
    void moreTimeDoesNotHelpAtAPortThatEtcdDoesNotServe(int port, String advice) {
        BrokenCluster silent = new BrokenCluster().unanswering();
        MemberOverrides own = MemberOverrides.NONE.withOptions(
                Map.of(
                        Setting.LISTEN_CLIENT_URLS,
                        "http://10.0.0.1:2379",
                        Setting.ADVERTISE_CLIENT_URLS,
                        "http://192.0.2.1:" + port),
                MemberOverrides.NONE.unset());
        silent.runs = new RunEvidence(
                RunReports.NONE,
                Optional.of(ClusterSpec.of(
                        "prod", List.of(NodeSpec.of("etcd1", "10.0.0.1").withOverrides(own)))));
        var member = new ObservedSettings(
                "etcd1",
                new EtcdVersion(3, 5, 30),
                List.of(
                        SettingEntry.inEffect("listen-client-urls", "flag", "http://10.0.0.1:2379"),
                        SettingEntry.inEffect("advertise-client-urls", "flag", "http://192.0.2.1:" + port)),
                ObservedSettings.Coverage.NONE,
                "");

        assertThat(DiagnosisRules.assess(silent.evidence().with(new SettingComparison(List.of(member), Map.of())))
                        .diagnosis()
                        .next())
                .contains(advice);
    }

    @Test
    void namesAFlagThatHasTakenTheNextOneForItsValue() {
        assertThat(with(cluster, "initial-cluster", "--initial-cluster-token=secret")
                        .reasons())
                .singleElement()
                .asString()
                .contains("--initial-cluster has no value")
                .doesNotContain("secret");
    }

    private static Diagnosis with(BrokenCluster cluster, String setting, String value, HostFact... faults) {
        var member = new ObservedSettings(
                "etcd1",
                new EtcdVersion(3, 5, 30),
                List.of(SettingEntry.inEffect(setting, "flag", value)),
                ObservedSettings.Coverage.OPTIONS,
                "",
                List.of(faults));
        return DiagnosisRules.assess(cluster.evidence().with(new SettingComparison(List.of(member), Map.of())))
                .diagnosis();
    }
}

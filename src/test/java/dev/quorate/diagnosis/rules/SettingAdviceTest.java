package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.evidence.ClientEvidence;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceSubject;
import dev.quorate.diagnosis.evidence.MassDeletion;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberHashes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettingAdviceTest {

    private static ObservedSettings member(String name, String setting, String value) {
        return new ObservedSettings(
                name,
                new EtcdVersion(3, 5, 30),
                List.of(SettingEntry.inEffect(setting, "flag", value)),
                ObservedSettings.Coverage.OPTIONS_AND_ENVIRONMENT,
                "");
    }

    private static Diagnosis behindProxy(BrokenCluster cluster) {
        var settings = new SettingComparison(
                List.of(member("etcd1", "HTTP_PROXY", "http://proxy:3128")),
                Map.of("etcd1", new Endpoint("http://10.0.0.1:2380"), "etcd2", new Endpoint("http://10.0.0.2:2380")));
        return DiagnosisRules.assess(cluster.evidence().with(settings)).diagnosis();
    }

    @Test
    void blamesAProxyIfTheMembersRunButDoNotAnswer() {
        Diagnosis diagnosis =
                behindProxy(new BrokenCluster().unanswering().unanswering().unanswering());

        assertThat(diagnosis.advice()).extracting(Advice::action).containsExactly(Action.CHANGE_SETTING);
        assertThat(diagnosis.next()).contains("add 10.0.0.", "to NO_PROXY");
    }

    @Test
    void onlyMentionsAProxyIfTheQuorumIsStopped() {
        Diagnosis diagnosis =
                behindProxy(new BrokenCluster().unanswering().stopped(2, 9).stopped(2, 9));

        assertThat(diagnosis.advice()).extracting(Advice::action).doesNotContain(Action.CHANGE_SETTING);
        assertThat(diagnosis.reasons()).anyMatch(reason -> reason.contains("HTTP_PROXY"));
    }

    @Test
    void rewritesTheConfigurationOfMembersThatRunWithoutIt() {
        var findings = MemberFixtures.findings(
                MemberFixtures.data(2, 9, Optional.empty()), "", List.of("etcd's configuration"));
        BrokenCluster cluster = new BrokenCluster().unanswering(findings).unanswering(findings);
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.of(ClusterSpec.of(
                        "prod", List.of(NodeSpec.of("etcd1", "10.0.0.1"), NodeSpec.of("etcd2", "10.0.0.2")))));
        ClusterEvidence evidence = cluster.evidence();
        var emptied = new SettingComparison(
                List.of(member("etcd1", "name", "default"), member("etcd2", "name", "default")), Map.of());

        assertThat(DiagnosisRules.assess(evidence.with(emptied)).diagnosis().steps())
                .extracting(Advice::action)
                .containsExactly(Action.CORRECT_MEMBERS);
        assertThat(DiagnosisRules.assess(evidence).condition()).isEqualTo(ClusterCondition.UNANSWERED);
    }

    private static Diagnosis full(String otherQuota) {
        ClusterEvidence base = new BrokenCluster()
                .serving("memberID:1 alarm:NOSPACE")
                .serving()
                .serving()
                .evidence();
        ClusterState state = base.state().orElseThrow();
        var serving = new ServingEvidence(
                Optional.empty(),
                MemberHashes.NONE,
                Map.of(),
                MassDeletion.Search.NONE,
                Map.of(state.answering().getFirst(), 10_000L),
                0);
        var settings = new SettingComparison(
                List.of(
                        member("etcd1", "quota-backend-bytes", "10000"),
                        member("etcd2", "quota-backend-bytes", otherQuota)),
                Map.of());
        return DiagnosisRules.assess(new ClusterEvidence(
                        base.subject(),
                        ClientEvidence.of(state, serving),
                        base.members(),
                        base.site(),
                        base.past(),
                        base.records(),
                        base.depth(),
                        settings,
                        Readings.NONE))
                .diagnosis();
    }

    @Test
    void raisesASmallerQuotaBeforeItDiscardsHistory() {
        assertThat(full("90000").next()).startsWith("for etcd1: raise quota-backend-bytes to 90000");
    }

    @Test
    void doesNotRaiseAQuotaToOneThatIsTooSmallAsWell() {
        assertThat(full("15000").advice()).extracting(Advice::action).doesNotContain(Action.CHANGE_SETTING);
    }

    @Test
    void namesAnotherDataDirectoryIfAMemberServesWithoutItsWrites() {
        BrokenCluster cluster = new BrokenCluster().serving();
        cluster.runs = new RunEvidence(
                RunReports.NONE, Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")))));
        var moved = new SettingComparison(List.of(member("etcd1", "data-dir", "/srv/new")), Map.of());

        assertThat(DiagnosisRules.assess(cluster.evidence().with(moved))
                        .diagnosis()
                        .reasons())
                .isEmpty();
        assertThat(DiagnosisRules.assess(cluster.had(5000, true).evidence().with(moved))
                        .diagnosis()
                        .reasons())
                .contains("etcd1: not as in the cluster file: data-dir=/srv/new (flag)");
    }

    @Test
    void theDataDirectoryIsCorrectedBeforeAnythingLetsTheMemberStart() {
        var owner = SampleFacts.of(HostFact.Kind.OWNER, "root owns it", "", "chown");
        MemberFindings blocked = StartRulesTest.blocked(MemberFixtures.data(2, 9, Optional.empty()), owner);

        assertThat(withData("/srv/new", new BrokenCluster().stopped(blocked)))
                .startsWith(Action.CHANGE_SETTING, Action.REPAIR_OWNER);
        assertThat(withData("/srv/new", new BrokenCluster().withFullDisk())).startsWith(Action.CHANGE_SETTING);
        assertThat(withData("/srv/new", new BrokenCluster().serving().had(5000, true)))
                .startsWith(Action.CHANGE_SETTING);
        assertThat(withData("/var/lib/etcd/", new BrokenCluster().stopped(blocked)))
                .startsWith(Action.REPAIR_OWNER);
    }

    private static List<Action> withData(String directory, BrokenCluster cluster) {
        cluster.runs = new RunEvidence(
                RunReports.NONE, Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")))));
        var settings = new SettingComparison(List.of(member("etcd1", "data-dir", directory)), Map.of());
        return DiagnosisRules.assess(cluster.evidence().with(settings)).diagnosis().steps().stream()
                .map(Advice::action)
                .toList();
    }

    @Test
    void differentKeysForTokensAreAFaultIfClientsLogIn() {
        ClusterEvidence evidence = new BrokenCluster()
                .serving()
                .serving()
                .evidence()
                .with(new SettingComparison(
                        List.of(
                                member("etcd1", ObservedSettings.TOKEN_KEY, "a"),
                                member("etcd2", ObservedSettings.TOKEN_KEY, "b")),
                        Map.of()));
        var login =
                new PathTrial(Observation.Subject.LOGIN, "", Observation.Answer.YES, "", Duration.ZERO, Duration.ZERO);

        Diagnosis found = DiagnosisRules.assess(evidence.with(new LoadEvidence(List.of(login), List.of())))
                .diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.AT_RISK);
        assertThat(found.next()).contains("the same auth-token");
        assertThat(DiagnosisRules.assess(evidence).condition()).isEqualTo(ClusterCondition.HEALTHY);
    }

    @Test
    void namesTheSettingWhoseValueAnErrorQuotes() {
        var settings = new SettingComparison(List.of(member("etcd1", "initial-cluster-state", "old")), Map.of());
        BrokenCluster cluster = new BrokenCluster().ended("failed to verify flags: unexpected clusterState \"old\"");

        assertThat(DiagnosisRules.assess(cluster.evidence().with(settings))
                        .diagnosis()
                        .reasons())
                .contains("etcd1: its initial-cluster-state is old (flag)");
    }

    @Test
    void namesAPortThatIsOpenOnlyAtLocalhost() {
        BrokenCluster cluster = new BrokenCluster().unanswering().unanswering();
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.of(ClusterSpec.of(
                        "prod", List.of(NodeSpec.of("etcd1", "10.0.0.1"), NodeSpec.of("etcd2", "10.0.0.2")))));
        var settings = new SettingComparison(
                List.of(
                        member("etcd1", "listen-client-urls", "https://10.0.0.1:2379"),
                        member("etcd2", "listen-peer-urls", "https://0.0.0.0:2380")),
                Map.of());

        Diagnosis found =
                DiagnosisRules.assess(cluster.evidence().with(settings)).diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.UNANSWERED);
        assertThat(found.steps()).extracting(Advice::action).containsOnly(Action.CHANGE_SETTING);
        assertThat(found.next())
                .contains("listen-peer-urls=https://10.0.0.1:2380", "listen-client-urls=https://10.0.0.2:2379");
    }

    @Test
    void aMemberMustNotAdvertiseTheClientUrlOfAnother() {
        var settings = new SettingComparison(
                List.of(
                        member("etcd1", "listen-client-urls", "https://10.0.0.1:2379"),
                        member("etcd2", "advertise-client-urls", "https://10.0.0.1:2379")),
                Map.of());
        assertThat(DiagnosisRules.assess(new BrokenCluster()
                                .serving()
                                .serving()
                                .evidence()
                                .with(settings))
                        .diagnosis()
                        .next())
                .startsWith("for etcd2: put an address");
    }

    @Test
    void dataThatMayHaveBeenMovedIsNotCalledLostFirst() {
        var cluster = new BrokenCluster()
                .stopped(MemberFixtures.findings(Optional.empty(), "", List.of("etcd's configuration")));
        cluster.runs = new RunEvidence(
                RunReports.NONE, Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")))));
        var settings = new SettingComparison(List.of(member("etcd1", "data-dir", "/srv/moved")), Map.of());
        assertThat(DiagnosisRules.assess(cluster.evidence().with(settings))
                        .diagnosis()
                        .steps()
                        .getFirst()
                        .instruction())
                .contains("if you have moved the data");
    }

    @Test
    void membersThatHaveNeverStartedNeedNoSnapshot() {
        MemberFindings failed = MemberFixtures.findings(
                Optional.empty(), "--initial-cluster has a but missing from --initial-advertise-peer-urls", List.of());

        assertStartsOver(foundOverSsh(new BrokenCluster().stopped(failed)));
        assertThat(new BrokenCluster().stopped(failed).diagnosis().condition()).isEqualTo(ClusterCondition.DATA_LOST);
    }

    @Test
    void theFirstMemberOfANewClusterHasNothingToRecover() {
        assertStartsOver(foundOverSsh(firstOfThree(1)));
        assertThat(foundOverSsh(firstOfThree(2)).condition()).isEqualTo(ClusterCondition.QUORUM_LOST);
    }

    @Test
    void aLogWithoutAnyEntryNeedsANewStartRatherThanMoreTime() {
        MemberFindings blank = MemberFixtures.findings(MemberFixtures.data(0, 0, Optional.empty()), "", List.of());

        assertStartsOver(foundOverSsh(new BrokenCluster().unanswering(blank)));
    }

    @Test
    void noDirectoryIsCreatedForSettingsThatEtcdRejects() {
        MemberFindings plain = StartRulesTest.blocked(
                Optional.empty(), SampleFacts.of(HostFact.Kind.PERMISSION, "missing", "create it"));
        var failed = new MemberFindings(
                plain.data(),
                "'x' is not a valid flag",
                List.of(),
                plain.certificates(),
                plain.installation(),
                Optional.empty(),
                plain.management());

        assertThat(foundOverSsh(new BrokenCluster().stopped(failed)).next())
                .contains("correct the command")
                .doesNotContain("create it");
    }

    private static BrokenCluster firstOfThree(long term) {
        return new BrokenCluster()
                .unanswering(MemberFixtures.findings(MemberFixtures.data(term, 3, Optional.empty()), "", List.of()))
                .withoutData()
                .withoutData();
    }

    @Test
    void membersThatADiscoveryServiceNamesAreNotReplacedByANewCluster() {
        MemberFindings failed = MemberFixtures.findings(Optional.empty(), "it has stopped", List.of());
        var settings = new SettingComparison(List.of(member("etcd1", "discovery-srv", "example.com")), Map.of());
        ClusterEvidence evidence = new BrokenCluster().stopped(failed).evidence();

        var other = new SettingComparison(List.of(member("etcd1", "snapshot-count", "5")), Map.of());

        assertStartsOver(foundOverSsh(evidence.with(other)));
        assertThat(foundOverSsh(evidence.with(settings)).advice())
                .noneMatch(step -> step.action() == Action.START_OVER);
    }

    private static Diagnosis foundOverSsh(BrokenCluster cluster) {
        return foundOverSsh(cluster.evidence());
    }

    private static Diagnosis foundOverSsh(ClusterEvidence known) {
        var subject = new EvidenceSubject(
                "etcd",
                "",
                EvidenceSubject.Known.HOSTS,
                Optional.of(new UnknownCluster("etcd", List.of("10.0.0.1"), "", "")));
        return DiagnosisRules.assess(known.with(subject)).diagnosis();
    }

    @Test
    void aMemberThatNobodyHasStartedIsNotSaidToBeUnableToStart() {
        var findings = MemberFixtures.findings(MemberFixtures.data(2, 9, Optional.empty()), "", List.of("the unit"));
        var host = MemberFixtures.host(ServiceStatus.State.STOPPED, 1L << 40);

        assertThat(new BrokenCluster()
                        .add(Optional.empty(), Optional.of(host), "", Optional.of(findings))
                        .diagnosis()
                        .condition())
                .isEqualTo(ClusterCondition.STOPPED);
    }

    @Test
    void theMemberListInDataThatIsReplacedIsNoObstacle() {
        var foreign = new DataDirectory(
                MemberFixtures.log(MemberFixtures.CLUSTER + 1, 2, 5), Optional.empty(), Optional.empty());
        MemberFindings found = StartRulesTest.blocked(
                Optional.of(foreign), SampleFacts.of(HostFact.Kind.STORED_URL, "it has http", "turn TLS off"));

        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .unanswering(found)
                        .diagnosis()
                        .next())
                .isEqualTo("recover member etcd3 prod");
    }

    @Test
    void aMemberWhoseFilesOnlyDifferIsStartedWithThem() {
        Diagnosis found = new BrokenCluster()
                .ended("", "etcd's configuration")
                .ended("", "etcd's configuration")
                .leaderless(2, 9)
                .diagnosis();

        assertThat(found.conditions()).doesNotContain(ClusterCondition.MISCONFIGURED);
        assertThat(found.next()).isEqualTo("cluster up prod --start-only");
    }

    @Test
    void aStartSaysThatItUndoesAnEditWithWhichTheMemberHasFailed() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .serving()
                .ended("cannot start", "etcd's configuration")
                .diagnosis();

        assertThat(found.steps().getFirst().effect()).contains("rewrites the configuration of etcd3");
    }

    private static void assertStartsOver(Diagnosis found) {
        assertThat(found.condition()).isEqualTo(ClusterCondition.NEVER_FORMED);
        assertThat(found.advice())
                .filteredOn(step -> step.action() == Action.START_OVER)
                .singleElement()
                .satisfies(step -> assertThat(step.text()).contains("only if the cluster is new"));
    }

    @Test
    void aPeerThatCannotBeReachedIsCorrectedBeforeAnotherMemberJoins() {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .serving()
                .withoutData()
                .with(new PeerLink(
                        "etcd2", "etcd1", new Endpoint("https://10.0.0.1:2380"), PeerLink.Result.REFUSED, ""));
        cluster.runs = new RunEvidence(
                RunReports.NONE, Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1")))));
        var local =
                new SettingComparison(List.of(member("etcd1", "listen-peer-urls", "https://127.0.0.1:2380")), Map.of());

        assertThat(DiagnosisRules.assess(cluster.evidence().with(local))
                        .diagnosis()
                        .steps())
                .extracting(Advice::command)
                .containsExactly("cluster up prod --member etcd1 --allow-outage", "member replace etcd3 prod");
    }

    @Test
    void aMemberThatCannotBeSeenIsCorrectedBeforeAnotherMemberJoins() {
        var edited = MemberFixtures.findings(
                MemberFixtures.data(2, 9, Optional.empty()), "", List.of("etcd's configuration"));
        BrokenCluster cluster =
                new BrokenCluster().serving().unanswering(edited).damaged().deciding();
        cluster.runs = new RunEvidence(
                RunReports.NONE, Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd2", "10.0.0.2")))));
        var plain =
                new SettingComparison(List.of(member("etcd2", "listen-client-urls", "http://10.0.0.2:2379")), Map.of());

        assertThat(DiagnosisRules.assess(cluster.evidence().with(plain))
                        .diagnosis()
                        .steps())
                .extracting(Advice::action)
                .containsExactly(Action.CORRECT_MEMBERS, Action.REBUILD_MEMBER);
    }

    @Test
    void aMemberWhoseFileIsAlreadyCorrectedIsRestarted() {
        var findings = MemberFixtures.findings(MemberFixtures.data(2, 9, Optional.empty()), "", List.of());
        BrokenCluster cluster =
                new BrokenCluster().serving().unanswering(findings).serving();
        cluster.runs = new RunEvidence(
                RunReports.NONE, Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd2", "10.0.0.2")))));
        ObservedSettings outdated = member("etcd2", "listen-client-urls", "http://10.0.0.2:2379")
                .with(List.of(new SettingEntry(
                        "listen-client-urls",
                        "/etcd.env",
                        "https://10.0.0.2:2379,https://127.0.0.1:2379",
                        SettingEntry.Status.PENDING,
                        "not restarted")));

        assertThat(DiagnosisRules.assess(cluster.evidence().with(new SettingComparison(List.of(outdated), Map.of())))
                        .diagnosis()
                        .next())
                .isEqualTo("cluster up prod --member etcd2");
    }
}

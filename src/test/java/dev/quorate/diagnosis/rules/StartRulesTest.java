package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.data.MemberData;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.MemberInstallation;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartRulesTest {

    private static final HostFact READ_ONLY =
            SampleFacts.of(HostFact.Kind.STORAGE, "the file system of /data is read-only", "mount it read-write");

    @Test
    void anObstacleIsRemovedBeforeTheMemberIsStarted() {
        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .stopped(blocked(MemberFixtures.data(2, 9, Optional.empty())))
                .diagnosis();

        assertThat(diagnosis.reasons()).contains("etcd3: the file system of /data is read-only");
        assertThat(diagnosis.steps())
                .extracting(Advice::action)
                .containsExactly(Action.REMOVE_OBSTACLE, Action.START_MEMBERS);
    }

    @Test
    void aRebuildCreatesTheUserOnABlankHost() {
        var noUser = SampleFacts.of(HostFact.Kind.USER, "the user etcd does not exist", "create it");
        BrokenCluster blank = new BrokenCluster().serving().serving().stopped(blocked(Optional.empty(), noUser));
        BrokenCluster withData = new BrokenCluster()
                .serving()
                .serving()
                .stopped(blocked(MemberFixtures.data(2, 9, Optional.empty()), noUser));

        assertThat(blank.diagnosis().steps()).extracting(Advice::action).containsExactly(Action.REPLACE_MEMBER);
        assertThat(withData.diagnosis().steps())
                .extracting(Advice::action)
                .containsExactly(Action.REMOVE_OBSTACLE, Action.START_MEMBERS);
    }

    @Test
    void aDiskIsCheckedBeforeAMemberWithoutDataIsReplaced() {
        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .stopped(blocked(Optional.empty()))
                .diagnosis();

        assertThat(diagnosis.steps())
                .extracting(Advice::action)
                .containsExactly(Action.REMOVE_OBSTACLE, Action.REPLACE_MEMBER);
    }

    @Test
    void membersAreSaidToBeStartableOnlyIfAQuorumOfThemIs() {
        MemberFindings blocked = blocked(MemberFixtures.data(2, 9, Optional.empty()));

        assertThat(new BrokenCluster()
                        .stopped(2, 9)
                        .stopped(blocked)
                        .stopped(blocked)
                        .diagnosis()
                        .condition())
                .isEqualTo(ClusterCondition.CANNOT_START);
        assertThat(new BrokenCluster()
                        .stopped(2, 9)
                        .stopped(2, 9)
                        .stopped(blocked)
                        .diagnosis()
                        .condition())
                .isEqualTo(ClusterCondition.STOPPED);
    }

    @Test
    void aForgottenForceFlagIsNotHealthyAndIsRemovedFirst() {
        assertThat(new BrokenCluster()
                        .servingWithForceFlag()
                        .serving()
                        .serving()
                        .diagnosis()
                        .condition())
                .isEqualTo(ClusterCondition.FORCE_FLAG);
        assertThat(new BrokenCluster()
                        .servingWithForceFlag()
                        .serving()
                        .withoutData()
                        .diagnosis()
                        .steps())
                .extracting(Advice::action)
                .containsExactly(Action.REMOVE_FORCE_FLAG, Action.REPLACE_MEMBER);
    }

    @Test
    void theFlagOfAMemberThatIsRebuiltNeedsNoStepOfItsOwn() {
        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .servingWithForceFlag()
                .answering(MemberFixtures.CLUSTER, "etcd1", 500)
                .answering(MemberFixtures.CLUSTER, "etcd2", 500)
                .alone(3)
                .diagnosis();

        assertThat(diagnosis.causes()).extracting(Cause::kind).contains(Cause.Kind.FORCE_FLAG);
        assertThat(diagnosis.next()).isEqualTo("recover member etcd3 prod");
    }

    @Test
    void aSettingThatEtcdRejectsIsCorrectedBeforeTheStart() {
        MemberFindings rejecting = MemberFixtures.findings(
                MemberFixtures.data(2, 9, Optional.empty()),
                "conflicting environment variable is shadowed: ETCD_NAME",
                List.of());

        Diagnosis most = new BrokenCluster()
                .stopped(2, 9)
                .stopped(rejecting)
                .stopped(rejecting)
                .diagnosis();
        Diagnosis one =
                new BrokenCluster().serving().serving().stopped(rejecting).diagnosis();

        assertThat(most.condition()).isEqualTo(ClusterCondition.CANNOT_START);
        assertThat(List.of(most, one))
                .allSatisfy(diagnosis -> assertThat(diagnosis.steps())
                        .extracting(Advice::action)
                        .containsExactly(Action.CORRECT_SETTING, Action.START_MEMBERS));
    }

    @Test
    void membersThatFailAtEveryRestartAreNotSaidToBeStartable() {
        MemberFindings failing = MemberFixtures.restarting("an unknown error");

        Diagnosis diagnosis = new BrokenCluster()
                .stopped(2, 9)
                .stopped(failing)
                .stopped(failing)
                .diagnosis();

        assertThat(diagnosis.condition()).isEqualTo(ClusterCondition.CANNOT_START);
        assertThat(diagnosis.reasons())
                .contains("etcd2: its last process exited with status 1, and it was restarted 12 times");
    }

    @Test
    void aMemberThatKeepsTheMajorityFromStartingIsStoppedFirst() {
        MemberFindings refusing = MemberFixtures.restarting("1a2b found data inconsistency with peers");

        Diagnosis diagnosis = new BrokenCluster()
                .leaderless(2, 9)
                .stopped(refusing)
                .stopped(refusing)
                .diagnosis();

        assertThat(diagnosis.next()).contains("stop etcd on etcd1", "the majority (etcd2, etcd3)");
    }

    @Test
    void aProgramThatIsOlderThanItsDataIsNamed() {
        var cluster = new StoredCluster(
                EtcdVersion.parse("3.6.0"), 9, 2, List.of(), false, List.of(), Map.of(), List.of(), 0, 0);
        var data = new DataDirectory(
                MemberFixtures.log(MemberFixtures.CLUSTER, 2, 9),
                Optional.of(new MemberDatabase(5, Optional.empty(), 20_000, cluster)),
                Optional.empty());

        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .stopped(MemberFixtures.findings(Optional.of(data), "", List.of()))
                .diagnosis();

        assertThat(diagnosis.reasons())
                .contains("etcd3: its etcd binary has version 3.5.30, but its data needs at least 3.6.0");
    }

    @Test
    void aCopyOfAnotherMembersDataIsRebuiltAndNotStarted() {
        var copy = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd1", "");

        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .stopped(blocked(MemberFixtures.data(2, 9, Optional.empty()), copy))
                .diagnosis();

        assertThat(diagnosis.next()).isEqualTo("recover member etcd3 prod");
    }

    @Test
    void aRunningCopyIsStoppedBeforeAnythingElseIfTheOriginalIsDown() {
        var copy = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd4", "");
        Optional<DataDirectory> data = MemberFixtures.data(2, 9, Optional.empty());
        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .serving()
                .stopped(MemberFixtures.findings(data, "", List.of()))
                .unanswering(blocked(data, copy))
                .diagnosis();

        assertThat(diagnosis.advice()).extracting(Advice::action).containsExactly(Action.STOP_COPY);
    }

    @Test
    void aClusterThatRefusesTheLoginIsNotCalledDownWhileACopyCanVoteForItsOriginal() {
        var copy = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd2", "");
        Diagnosis diagnosis = new BrokenCluster()
                .unanswering(MemberFixtures.findings(MemberFixtures.dataAt(1, 9, 9), "", List.of()))
                .stopped(MemberFixtures.findings(MemberFixtures.dataAt(2, 9, 9), "", List.of()))
                .unanswering(blocked(MemberFixtures.dataAt(2, 9, 9), copy))
                .refusing(Failure.of(ExitCode.ERROR, "user name is empty"))
                .diagnosis();

        assertThat(diagnosis.condition()).isEqualTo(ClusterCondition.LOCKED_OUT);
    }

    @Test
    void aRunningCopyIsStoppedFirstAndAnOriginalThatServesIsLeftAlone() {
        var copy = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd1", "");
        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .unanswering(blocked(MemberFixtures.data(2, 9, Optional.empty()), copy))
                .diagnosis();

        assertThat(diagnosis.advice())
                .extracting(Advice::action)
                .containsExactly(Action.STOP_COPY, Action.REBUILD_MEMBER);
        assertThat(diagnosis.next()).doesNotContain("restart");
    }

    @Test
    void aStoppedCopyIsNotRebuiltWhileTheOriginalHasItsName() {
        var copy = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd1", "");
        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .stopped(blocked(MemberFixtures.data(2, 9, Optional.empty()), copy))
                .withFirstNameOverwritten()
                .diagnosis();

        assertThat(diagnosis.advice()).extracting(Advice::action).containsExactly(Action.STOP_COPY);
        assertThat(diagnosis.next()).contains("restart etcd on etcd1");
        assertThat(diagnosis.causes()).extracting(Cause::kind).containsOnly(Cause.Kind.COPIED_DATA);
    }

    @Test
    void anOverwrittenEntryIsRemovedIfItsMemberHasNoDataToRestartWith() {
        var ofFirst = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd1", "");
        var ofSecond = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd2", "");

        for (MemberFindings first : List.of(
                blocked(MemberFixtures.dataAt(2, 10, 10), ofSecond),
                MemberFixtures.findings(Optional.empty(), "", List.of()))) {
            Diagnosis diagnosis = new BrokenCluster()
                    .stopped(first)
                    .serving()
                    .serving()
                    .serving()
                    .stopped(blocked(MemberFixtures.dataAt(1, 10, 10), ofFirst))
                    .withFirstNameOverwritten()
                    .diagnosis();

            assertThat(diagnosis.next()).startsWith("member remove 1 ");
        }
    }

    @Test
    void anOverwrittenEntryIsNotRemovedUnaskedIfTheLogOfItsMemberMayBeUnmounted() {
        var ofFirst = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd1", "");
        Diagnosis diagnosis = new BrokenCluster()
                .withoutLog()
                .serving()
                .serving()
                .serving()
                .stopped(blocked(MemberFixtures.dataAt(1, 10, 10), ofFirst))
                .withFirstNameOverwritten()
                .diagnosis();

        assertThat(diagnosis.advice())
                .filteredOn(step -> step.action() == Action.REMOVE_MEMBER)
                .singleElement()
                .matches(Advice::conditional);
        assertThat(diagnosis.advice().getFirst().action()).isEqualTo(Action.MOUNT_LOG);
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1, true", "10.0.0.9, false"})
    void aCopyIsKnownByTheHostThatAnswersWhileItsOriginalIsBetweenTwoCrashes(String hostOfFirst, boolean copy) {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .serving()
                .unlisted(
                        ServiceStatus.State.RUNNING,
                        MemberFixtures.findings(MemberFixtures.dataAt(1, 10, 10), "", List.of()))
                .withFirstPeerUrl("https://10.0.0.3:2380");
        List<NodeSpec> members = List.of(NodeSpec.of("etcd1", hostOfFirst), NodeSpec.of("etcd3", "10.0.0.3"));
        cluster.runs = new RunEvidence(RunReports.NONE, Optional.of(ClusterSpec.of("prod", members)));

        assertThat(cluster.diagnosis().reasons().stream()
                        .anyMatch(text -> text.contains("etcd1 has the data of etcd3")))
                .isEqualTo(copy);
    }

    @ParameterizedTest
    @CsvSource({"https://10.0.0.3:2380, true", "https://10.0.0.1:2380, false"})
    void aMemberThatServesAtThePeerUrlOfAStoppedOneWithItsIdIsACopy(String listed, boolean copy) {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .serving()
                .unlisted(MemberFixtures.findings(MemberFixtures.dataAt(1, 10, 10), "", List.of()))
                .withFirstPeerUrl(listed);
        cluster.runs = new RunEvidence(
                RunReports.NONE, Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd3", "10.0.0.3")))));

        assertThat(cluster.diagnosis().reasons().stream()
                        .anyMatch(text -> text.contains("etcd1 has the data of etcd3")))
                .isEqualTo(copy);
    }

    @Test
    void theEntryOfACopyOnAnUnknownHostIsRemovedWhileItsOriginalIsDown() {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .serving()
                .unlisted(MemberFixtures.findings(MemberFixtures.dataAt(1, 10, 10), "", List.of()))
                .serving()
                .withFirstPeerUrl("https://10.0.0.3:2380")
                .withoutFirstHost();
        cluster.runs = new RunEvidence(
                RunReports.NONE, Optional.of(ClusterSpec.of("prod", List.of(NodeSpec.of("etcd3", "10.0.0.3")))));

        assertThat(cluster.diagnosis().reasons())
                .anyMatch(text -> text.contains("10.0.0.1:2379 responds with that ID"));
        assertThat(cluster.diagnosis().next()).startsWith("member remove 1 ");
    }

    @Test
    void theMissingFilesOfAResetHostAreReportedOnce() {
        MemberFindings bare = blocked(Optional.empty(), SampleFacts.of(HostFact.Kind.RESET, "it was reset", ""));
        var differing = new MemberFindings(
                bare.data(),
                "",
                List.of("the unit"),
                bare.certificates(),
                bare.installation(),
                Optional.empty(),
                bare.management());

        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .stopped(differing)
                        .diagnosis()
                        .reasons())
                .anyMatch(text -> text.contains("it was reset"))
                .noneMatch(text -> text.contains("differs"));
    }

    @Test
    void theStopOfACopyThatTheQuorumNeedsNamesTheOutage() {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .serving()
                .unlisted(MemberFixtures.findings(MemberFixtures.dataAt(1, 10, 10), "", List.of()))
                .withFirstPeerUrl("https://10.0.0.3:2380");
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.of(ClusterSpec.of(
                        "prod", List.of(NodeSpec.of("etcd1", "10.0.0.1"), NodeSpec.of("etcd3", "10.0.0.3")))));

        assertThat(cluster.diagnosis().advice().getFirst().text()).contains("stops etcd1", "unavailable until");
    }

    @Test
    void aStoredPeerUrlNeedsNoManualStepBeforeARecoveryThatReplacesIt() {
        var stored = SampleFacts.of(HostFact.Kind.STORED_URL, "its data has another peer URL", "update it");
        Diagnosis diagnosis = new BrokenCluster()
                .stopped(blocked(MemberFixtures.dataAt(1, 10, 10), stored))
                .withoutData()
                .withoutData()
                .diagnosis();

        assertThat(diagnosis.next()).isEqualTo("recover force-new-cluster prod");
    }

    @Test
    void aServingMemberIsNotCalledACopyBecauseAnotherOneHasItsName() {
        assertThat(restartOfTheFirst(new BrokenCluster().serving().serving().serving()))
                .doesNotContain("unavailable");
    }

    @Test
    void aMemberWithItsOwnDataIsNotCalledACopyBecauseAnotherOneHasItsName() {
        BrokenCluster cluster = new BrokenCluster()
                .serving()
                .serving()
                .unanswering(MemberFixtures.findings(MemberFixtures.dataAt(3, 10, 10), "", List.of()));

        assertThat(restartOfTheFirst(cluster)).contains("the cluster will be unavailable for a moment");
    }

    private static String restartOfTheFirst(BrokenCluster cluster) {
        Diagnosis diagnosis = cluster.withFirstNameOverwritten().diagnosis();

        assertThat(diagnosis.advice())
                .extracting(Advice::action, Advice::members)
                .containsExactly(tuple(Action.CHANGE_SETTING, List.of("etcd1")));
        assertThat(diagnosis.next()).doesNotContain("stop");
        assertThat(diagnosis.causes()).extracting(Cause::kind).doesNotContain(Cause.Kind.COPIED_DATA);
        return diagnosis.next();
    }

    @Test
    void withoutAQuorumAStoppedCopyIsNotStartedBesideItsOriginal() {
        var copy = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd1", "");
        Diagnosis diagnosis = new BrokenCluster()
                .stoppedAt(10)
                .stopped(MemberFixtures.findings(MemberFixtures.dataAt(2, 10, 10), "", List.of()))
                .stopped(blocked(MemberFixtures.dataAt(1, 10, 10), copy))
                .diagnosis();

        assertThat(diagnosis.advice())
                .extracting(Advice::action, Advice::members)
                .containsExactly(
                        tuple(Action.START_MEMBERS, List.of("etcd1", "etcd2")),
                        tuple(Action.REBUILD_MEMBER, List.of("etcd3")));
    }

    @Test
    void aRunningCopyIsStoppedIfItHasCostTheQuorum() {
        var copy = SampleFacts.of(HostFact.Kind.COPIED_DATA, "/data has the data of etcd1", "");
        Optional<DataDirectory> data = MemberFixtures.data(2, 9, Optional.empty());
        Diagnosis diagnosis = new BrokenCluster()
                .unanswering(MemberFixtures.findings(data, "", List.of()))
                .serving()
                .unanswering(blocked(data, copy))
                .diagnosis();

        assertThat(diagnosis.condition()).isEqualTo(ClusterCondition.CANNOT_START);
        assertThat(diagnosis.advice()).extracting(Advice::action).containsExactly(Action.STOP_COPY);
    }

    @Test
    void aMemberWhoseNameACopyHasOverwrittenIsNotRebuilt() {
        ClusterEvidence listed =
                new BrokenCluster().serving().serving().serving().evidence();
        var owner = new MemberEvidence(
                "etcd4",
                Optional.empty(),
                false,
                listed.members().getFirst().host(),
                "",
                Optional.of(MemberFixtures.findings(MemberFixtures.dataAt(3, 100, 10), "", List.of())));
        var evidence = new ClusterEvidence(
                listed.subject(),
                listed.client(),
                Stream.concat(listed.members().stream(), Stream.of(owner)).toList(),
                listed.site(),
                listed.past(),
                listed.records(),
                listed.depth());

        Diagnosis diagnosis = DiagnosisRules.assess(evidence).diagnosis();

        assertThat(diagnosis.advice()).extracting(Advice::action).containsExactly(Action.CHANGE_SETTING);
        assertThat(diagnosis.next())
                .as("neither the settings of etcd4 nor the data of etcd3 are known")
                .containsSubsequence(
                        "if etcd4 was started with the name etcd3", "stop etcd on etcd3", "restart etcd on etcd4");
    }

    private static MemberFindings blocked(Optional<DataDirectory> data) {
        return blocked(data, READ_ONLY);
    }

    static MemberFindings blocked(Optional<DataDirectory> data, HostFact... obstacles) {
        MemberFindings standard = MemberFixtures.findings(data, "", List.of());
        return new MemberFindings(
                data,
                "",
                List.of(),
                standard.certificates(),
                new MemberInstallation(standard.installation().version(), 0, List.of(obstacles)),
                Optional.empty(),
                ExternalManagement.OWN);
    }

    @Test
    void theEmptyDatabaseOfAFailedStartIsNoNewCluster() {
        assertThat(beganAlone(0, 0)).as("without a log").isFalse();
        assertThat(beganAlone(0, 900)).as("next to the old log").isFalse();
        assertThat(beganAlone(0, 4)).as("killed before the first commit").isTrue();
        assertThat(beganAlone(1, 900)).isTrue();
    }

    private static boolean beganAlone(int members, long lastIndex) {
        var data = new DataDirectory(
                MemberFixtures.log(1, 2, lastIndex),
                Optional.of(MemberFixtures.database(members, false)),
                Optional.empty());
        return MemberData.beganAlone("etcd1", new FakeHost("etcd1"), Path.of("/member"), data);
    }

    @Test
    void theSameRemedyForSeveralMembersIsOneStep() {
        MemberFindings blocked = blocked(MemberFixtures.data(2, 9, Optional.empty()));

        assertThat(new BrokenCluster()
                        .stopped(blocked)
                        .stopped(blocked)
                        .diagnosis()
                        .next())
                .startsWith("for etcd1, etcd2: mount");
    }

    @Test
    void etcdIsInstalledOnABareHostUnaskedOnlyIfItsMemberHasStartedThere() {
        MemberFindings bare = blocked(Optional.empty(), HostFact.of("host-reset", "/etc/etcd/etcd.env"));

        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .stopped(bare)
                        .diagnosis()
                        .advice()
                        .getFirst())
                .returns(Action.REPLACE_MEMBER, Advice::action)
                .returns(false, Advice::conditional);
        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .unlisted(bare)
                        .diagnosis()
                        .advice()
                        .getFirst())
                .returns(Action.REPLACE_MEMBER, Advice::action)
                .returns(true, Advice::conditional);
    }
}

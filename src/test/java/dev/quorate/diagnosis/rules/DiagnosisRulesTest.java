package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.feature.rescue.recover.AssessmentView;
import dev.quorate.session.health.SizeLog;
import dev.quorate.testing.ViewGolden;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiagnosisRulesTest {

    private static final Instant TIME = Instant.parse("2026-12-18T03:00:00Z");

    @Test
    void hasNoAdviceForAHealthyCluster() {
        Assessment assessment =
                new BrokenCluster().serving().serving().serving().assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.HEALTHY);
        assertThat(assessment.diagnosis().advice()).isEmpty();
        ViewGolden.of(DiagnosisRulesTest.class).check("healthy", new AssessmentView(assessment));
    }

    @Test
    void doesNotCountAStoppedLearnerAsAVote() {
        expect(
                new BrokenCluster().stoppedOf(3).withoutData().withoutData().stoppedLearner(),
                ClusterCondition.QUORUM_LOST,
                "recover force-new-cluster prod");
    }

    @Test
    void startsAStoppedMember() {
        expect(
                new BrokenCluster().serving().serving().stopped(2, 9),
                ClusterCondition.DEGRADED,
                "cluster up prod --start-only");
    }

    @Test
    void replacesAMemberWithoutData() {
        expect(
                new BrokenCluster().serving().serving().withoutData(),
                ClusterCondition.DEGRADED,
                "member replace etcd3 prod");
    }

    @Test
    void replacesAMemberWithDamagedData() {
        expect(
                new BrokenCluster().serving().damaged().serving(),
                ClusterCondition.DAMAGED_MEMBER,
                "recover member etcd2 prod");
        expect(
                new BrokenCluster()
                        .serving("memberID:2 alarm:CORRUPT ")
                        .serving()
                        .serving()
                        .measured(Map.of("etcd1", 7, "etcd3", 7), Map.of()),
                ClusterCondition.CORRUPT,
                "recover member etcd2 prod");
    }

    @Test
    void comparesTheMembersIfTheCorruptOneIsNotKnown() {
        for (String alarm : List.of("alarm:CORRUPT ", "memberID:2 alarm:CORRUPT ", "memberID:77 alarm:CORRUPT ")) {
            expect(
                    new BrokenCluster().serving(alarm).serving().serving(),
                    ClusterCondition.CORRUPT,
                    "endpoint hashkv --cluster --command-timeout 2m --context prod");
        }
    }

    @Test
    void doesWhatTheLastWordsOfAMemberAskFor() {
        expect(
                new BrokenCluster()
                        .serving()
                        .serving()
                        .ended("tocommit(11) is out of range [lastIndex(10)]. Was the raft log corrupted?"),
                ClusterCondition.DEGRADED,
                "member replace etcd3 prod");
        var differs = new BrokenCluster().serving().serving().ended("dcf8 found data inconsistency with peers");
        expect(differs, ClusterCondition.DEGRADED, "recover member etcd3 prod");
    }

    @Test
    void makesRoomInAFullDatabase() {
        expect(
                new BrokenCluster()
                        .serving("memberID:1 alarm:NOSPACE ")
                        .serving()
                        .serving(),
                ClusterCondition.NO_SPACE,
                "space recover --context prod");
    }

    @Test
    void startsTheMembersIfEnoughOfThemHaveTheirData() {
        expect(
                new BrokenCluster().off().stopped(2, 9).leaderless(2, 9),
                ClusterCondition.STOPPED,
                "cluster up prod --start-only");
        expect(
                new BrokenCluster().stopped(2, 9).stopped(2, 9).stopped(2, 9),
                ClusterCondition.STOPPED,
                "cluster up prod --start-only");
    }

    @Test
    void countsOnlyTheMembersThatTheClusterHad() {
        expect(
                new BrokenCluster()
                        .stoppedOf(3)
                        .stoppedOf(3)
                        .withoutData()
                        .withoutData()
                        .withoutData(),
                ClusterCondition.STOPPED,
                "cluster up prod --start-only --member etcd1 --member etcd2");
    }

    @Test
    void doesNotCountDataOfAnotherCluster() {
        Assessment assessment = new BrokenCluster()
                .stopped(2, 9)
                .stopped(2, 8)
                .foreign()
                .off()
                .off()
                .assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.QUORUM_LOST);
        assertThat(assessment.diagnosis().advice().get(1).effect())
                .contains("creates a new cluster from the data of etcd1");
    }

    @Test
    void doesNotCallAClusterBrokenThatIsOnlyTooBusyToAnswer() {
        expect(
                new BrokenCluster().unanswering().unanswering().stopped(2, 9),
                ClusterCondition.UNANSWERED,
                "recover --dial-timeout 30s --command-timeout 30s prod");
    }

    @Test
    void writesTheConfigurationAgainIfMembersDoNotStartWithIt() {
        expect(
                new BrokenCluster()
                        .ended("error verifying flags", "etcd's configuration")
                        .ended("error verifying flags", "etcd's configuration")
                        .stopped(2, 9),
                ClusterCondition.MISCONFIGURED,
                "cluster up prod");
    }

    @Test
    void sendsNobodyToStartMembersOnAFullDisk() {
        Assessment assessment =
                new BrokenCluster().withFullDisk().withFullDisk().serving().assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.DISK_FULL);
        assertThat(assessment.diagnosis().advice().getFirst().effect())
                .contains("free some disk space on the hosts of etcd1, etcd2");
    }

    @Test
    void continuesFromTheMemberWithTheMostCompleteLogIfTooFewAreLeft() {
        Assessment assessment = new BrokenCluster()
                .stopped(3, 20)
                .leaderless(4, 15)
                .off()
                .off()
                .off()
                .seen(new SizeLog.Entry(TIME, 25, 0, 0))
                .saved(new LastSnapshot(Path.of("20261218T020000Z.db"), TIME, 12))
                .assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.QUORUM_LOST);
        assertThat(assessment.diagnosis().advice())
                .extracting(Advice::command)
                .containsExactly(
                        "",
                        "recover force-new-cluster prod --without etcd3 --without etcd4 --without etcd5",
                        "recover restore 20261218T020000Z.db prod --without etcd3 --without etcd4 --without etcd5");
        assertThat(assessment.diagnosis().advice().get(1).effect())
                .contains("from the data of etcd2;", "at least 10 later writes are lost")
                .doesNotContain("revision 0");
        ViewGolden.of(DiagnosisRulesTest.class).check("quorum-lost", new AssessmentView(assessment));
    }

    @Test
    void doesNotStartMembersThatRun() {
        expect(
                new BrokenCluster().leaderless(2, 9).leaderless(2, 9).leaderless(2, 9),
                ClusterCondition.LEADERLESS,
                "host logs --explain --context prod");
    }

    @Test
    void doesNotBuildAClusterOverTheDataOfOneThatWasBuiltElsewhere() {
        Assessment assessment = new BrokenCluster()
                .stopped(2, 9)
                .stopped(2, 9)
                .withoutData()
                .withoutRecord()
                .assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.NOT_ADOPTED);
        assertThat(assessment.diagnosis().advice().getFirst().effect())
                .contains("start etcd on the hosts of etcd1, etcd2", "cluster adopt prod --force");
    }

    @Test
    void keepsTheLargerSideOfASplitCluster() {
        expect(
                new BrokenCluster()
                        .serving()
                        .answering(0xc2, "etcd3", 900)
                        .answering(0xc2, "etcd3", 901)
                        .answering(0xc2, "etcd3", 902)
                        .answering(0xc1, "etcd1", 100)
                        .answering(0xc1, "etcd2", 100),
                ClusterCondition.SPLIT,
                "recover member etcd3 prod");
    }

    @Test
    void renewsExpiredCertificates() {
        expect(
                new BrokenCluster().off().off().off().expired(new ExpiredCertificate("etcd1", "a", TIME)),
                ClusterCondition.CERTIFICATES_EXPIRED,
                "recover certificates prod");
    }

    @Test
    void ignoresExpiredCertificatesOfThisMachineWhileMembersAnswer() {
        Assessment assessment = new BrokenCluster()
                .serving()
                .serving()
                .serving()
                .expired(new ExpiredCertificate("this machine", "ca-certificates.crt", TIME))
                .assessment();

        assertThat(assessment.condition()).isEqualTo(ClusterCondition.HEALTHY);
    }

    @Test
    void logsInIfTheUserIsRefused() {
        expect(
                new BrokenCluster().refusing(Failure.of(ExitCode.ERROR, "user name is empty")),
                ClusterCondition.LOCKED_OUT,
                "recover --context prod --user root");
    }

    @Test
    void restartsAMemberThatAloneRejectsTheToken() {
        var rejected = new Failure("invalid auth token", Hint.NONE, ExitCode.ERROR, Refusal.INVALID_TOKEN);

        expect(
                new BrokenCluster().serving().serving().failingWith(rejected).unanswering(),
                ClusterCondition.DEGRADED,
                "cluster restart prod --member etcd3");
    }

    @Test
    void doesNotJudgeHostsThatItDoesNotKnow() {
        expect(new BrokenCluster().withoutFile(), ClusterCondition.UNKNOWN, "recover --hosts 10.0.0.1");
        expect(
                three().running("3.6.16").withoutFile(),
                ClusterCondition.MIXED_VERSIONS,
                "cluster adopt etcd --hosts 10.0.0.1");
        expect(new BrokenCluster().off().off().off(), ClusterCondition.UNKNOWN, "host facts --context prod");
    }

    @Test
    void findsASecondClusterWithTheSameId() {
        expect(
                three().alone(3).answering(0xc1, "etcd1", 100).answering(0xc1, "etcd2", 100),
                ClusterCondition.SPLIT,
                "recover member etcd3 prod");
    }

    @Test
    void believesTheMajorityOfHashesMoreThanTheAlarm() {
        expect(
                new BrokenCluster()
                        .serving("memberID:2 alarm:CORRUPT ")
                        .serving()
                        .serving()
                        .measured(Map.of("etcd1", 7, "etcd2", 8, "etcd3", 8), Map.of()),
                ClusterCondition.CORRUPT,
                "recover member etcd1 prod");
    }

    @Test
    void rebuildsNoMemberIfAllDiffer() {
        expect(
                three().measured(Map.of("etcd1", 7, "etcd2", 8, "etcd3", 9), Map.of()),
                ClusterCondition.CORRUPT,
                "endpoint hashkv --cluster --command-timeout 2m --context prod");
    }

    @Test
    void changesNoMemberThatIsOnlyCutOff() {
        expect(new BrokenCluster().serving().serving().leaderless(2, 9), ClusterCondition.NETWORK_SPLIT, "");
    }

    @Test
    void bringsTheQuorumBackBeforeTheLogin() {
        expect(
                new BrokenCluster()
                        .unanswering()
                        .stopped(2, 9)
                        .stopped(2, 9)
                        .refusing(Failure.of(ExitCode.ERROR, "user name is empty")),
                ClusterCondition.STOPPED,
                "cluster up prod --start-only");
    }

    @Test
    void finishesAnUpgrade() {
        expect(
                new BrokenCluster().serving().serving().running("3.6.16"),
                ClusterCondition.MIXED_VERSIONS,
                "cluster upgrade 3.6.16 prod");
    }

    @Test
    void movesTheLeaderOnlyToAMuchFasterDisk() {
        expect(
                three().measured(Map.of(), Map.of("etcd1", 0.9, "etcd2", 0.02, "etcd3", 0.01)),
                ClusterCondition.SLOW_DISK,
                "move-leader etcd3 --context prod");
        assertThat(three().measured(Map.of(), Map.of("etcd1", 0.9, "etcd2", 0.5))
                        .assessment()
                        .condition())
                .isEqualTo(ClusterCondition.HEALTHY);
    }

    private static BrokenCluster three() {
        return new BrokenCluster().serving().serving().serving();
    }

    static void expect(BrokenCluster cluster, ClusterCondition condition, String command) {
        Assessment assessment = cluster.assessment();

        assertThat(assessment.condition()).isEqualTo(condition);
        assertThat(assessment.diagnosis().advice().getFirst().command()).isEqualTo(command);
    }
}

package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.log.LogLine;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.log.RecentErrors.Repeated;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.MemberInstallation;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.feature.rescue.recover.AssessmentView;
import dev.quorate.kernel.command.DryRunResult;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the logs add to a diagnosis, and which steps they show to be useless. */
class QuotedLogsTest {

    private static final String PEM = "discovery failed: tls: failed to find any PEM data in key input";

    @Test
    void quotesMembersThatRunAndDoesNotWaitLongerForThem() {
        BrokenCluster cluster = new BrokenCluster().unanswering().unanswering();
        RecentErrors log = log("Forbidden");

        Diagnosis found = diagnose(cluster, Map.of("etcd1", log, "etcd2", log));

        assertThat(Cause.merged(found.causes())).containsExactly("etcd1, etcd2: its log says: cannot probe: Forbidden");
        assertThat(found.advice()).extracting(Advice::action).containsExactly(Action.READ_LOGS);
    }

    @Test
    void missesNoMemberIfNothingElseExplainsTheFault() {
        BrokenCluster cluster = new BrokenCluster().unanswering().unanswering();

        Diagnosis found =
                diagnose(cluster, Map.of("etcd1", log("i/o timeout"), "etcd2", new RecentErrors(List.of(), 0)));

        assertThat(found.reasons())
                .containsExactly(
                        "etcd1: its log says: cannot probe: i/o timeout", "etcd2: its log has no recent error");
        assertThat(found.steps()).extracting(Advice::action).containsExactly(Action.DIAGNOSE_SLOWLY);
    }

    @Test
    void doesNotQuoteThatAStoppedMemberIsGone() {
        BrokenCluster cluster = new BrokenCluster().leaderless(2, 9).stopped(2, 9);

        assertThat(diagnose(cluster, Map.of("etcd1", log("connection refused"))).reasons())
                .isEmpty();
    }

    @Test
    void aStartIsNoRemedyAfterTwoEqualExits() {
        assertThat(afterExits(PEM, 1).next()).isEqualTo("cluster up prod --start-only");
        assertThat(afterExits(PEM, 2).steps()).extracting(Advice::action).containsExactly(Action.FIX_EXIT);
        assertThat(afterExits(PEM, 2).advice())
                .extracting(Advice::command)
                .containsExactly("", "cluster up prod --start-only");
        assertThat(afterExits("panic: raft log is broken", 2).advice())
                .extracting(Advice::command)
                .containsExactly("", "cluster up prod --start-only", "recover member etcd3 prod");
    }

    @Test
    void startsAMemberWhoseObstacleWasCheckedAndIsGone() {
        assertThat(afterExits("open wal: permission denied", 5).next()).isEqualTo("cluster up prod --start-only");
    }

    @Test
    void saysThatALiftedStartTimeoutReturns() {
        MemberFindings plain = MemberFixtures.restarting("");
        var exit = new ProcessExit(ProcessExit.Kind.START_TIMEOUT, 0, 3, false);
        var killed = new MemberFindings(
                plain.data(),
                "",
                List.of(),
                plain.certificates(),
                new MemberInstallation(plain.installation().version(), 0, List.of(), List.of(), Optional.of(exit)),
                Optional.empty(),
                plain.management());

        Diagnosis found =
                new BrokenCluster().serving().serving().stopped(killed).diagnosis();

        assertThat(found.steps().getFirst().effect()).contains("for this start only", "raise TimeoutStartSec");
    }

    private static Diagnosis afterExits(String reason, int exits) {
        BrokenCluster cluster = new BrokenCluster().serving().serving().ended(reason);
        return diagnose(cluster, Map.of("etcd3", new RecentErrors(List.of(), exits)));
    }

    private static RecentErrors log(String error) {
        var line = new LogLine(LogLine.Level.ERROR, "cannot probe", error, Optional.empty());
        return new RecentErrors(List.of(new Repeated(line, 4)), 0);
    }

    private static Diagnosis diagnose(BrokenCluster cluster, Map<String, RecentErrors> logs) {
        cluster.runs = new RunEvidence(RunReports.NONE, Optional.empty(), logs);
        ClusterEvidence evidence = cluster.evidence();
        LocalRecords tried =
                evidence.records().with(List.of(), Map.of("cluster up prod --start-only", DryRunResult.CHANGES));
        return DiagnosisRules.assess(evidence.with(tried)).diagnosis();
    }

    @Test
    void healthyCoversOnlyWhatWasCheckedOnEveryMember() {
        assertThat(new BrokenCluster().serving().serving().assessment().passed())
                .contains("quorum", "clock")
                .doesNotContain("etcd's log", "data hashes");
        assertThat(new BrokenCluster().serving().servingUnreached().assessment().passed())
                .doesNotContain("clock");
    }

    @Test
    void aStartIsNoRemedyWhileSystemdKeepsTryingIt() {
        Diagnosis found = diagnose(
                new BrokenCluster().stopped(MemberFixtures.restarting("fatal error: out of memory")), Map.of());

        assertThat(found.steps()).extracting(Advice::action).containsExactly(Action.FIX_EXIT);
    }

    @Test
    void explainsAKnownErrorAfterQuotingIt() {
        RecentErrors log = log("tls: 10.0.0.2 does not match any of DNSNames");

        assertThat(diagnose(new BrokenCluster().unanswering(), Map.of("etcd1", log))
                        .reasons())
                .hasSize(2)
                .last()
                .asString()
                .contains("probably", "reverse DNS");
    }

    @Test
    void givesTheRemedyOfAKnownErrorBeforeItPointsToTheLog() {
        assertThat(diagnose(new BrokenCluster().unanswering(), Map.of("etcd1", log("x509: incompatible key usage")))
                        .advice())
                .extracting(Advice::action)
                .containsExactly(Action.FOLLOW_LOG_REMEDY, Action.READ_LOGS);
    }

    @Test
    void theRenewalWithKubeadmIsTheOnlyRemedyForARejectedApiServer() {
        String expired = "x509: certificate has expired or is not yet valid";
        var line = new LogLine(LogLine.Level.ERROR, "rejected", expired, Optional.of(LocalRecords.NONE.now()));
        Map<String, RecentErrors> logs = Map.of("etcd1", new RecentErrors(List.of(new Repeated(line, 4)), 0));

        Diagnosis unknownClient = diagnose(new BrokenCluster().serving(), logs);
        Diagnosis apiServer = diagnose(new BrokenCluster().serving().with(MemberFixtures.KUBEADM_EXPIRED), logs);
        Diagnosis paused = diagnose(
                new BrokenCluster().serving().with(MemberFixtures.KUBEADM_EXPIRED), Map.of("etcd1", log(expired)));

        assertThat(unknownClient.advice()).extracting(Advice::action).containsExactly(Action.CHANGE_SETTING);
        assertThat(apiServer.advice()).extracting(Advice::action).containsExactly(Action.RENEW_WITH_KUBEADM);
        assertThat(paused.reasons())
                .anyMatch(reason -> reason.contains(expired))
                .noneMatch(reason -> reason.contains("pki renew"));
    }

    @Test
    void aMemberBetweenTwoPanicsGetsTheRepairForThatPanic() {
        MemberFindings looping = MemberFixtures.restarting("tocommit(23) is out of range [lastIndex(12)]");

        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .unanswering(looping)
                        .diagnosis()
                        .next())
                .isEqualTo("member replace etcd3 prod");
    }

    @Test
    void aHostThatComesAndGoesIsNotJustOff() {
        RecentErrors old = RecentErrors.ofServing(Collections.nCopies(4, "peer 3 became active"), Instant.EPOCH);
        RecentErrors json = RecentErrors.ofServing(
                Collections.nCopies(4, "{\"msg\":\"peer became active\",\"peer-id\":\"3\"}"), Instant.EPOCH);
        BrokenCluster cluster = new BrokenCluster().serving().serving().off();

        assertThat(diagnose(cluster, Map.of("etcd1", old, "etcd2", json)).next())
                .contains("etcd3", "network link");
        assertThat(diagnose(cluster, Map.of("etcd1", old, "etcd2", log("EOF"))).next())
                .startsWith("start the host");
    }

    @Test
    void connectionsThatACopyOfAMemberResetsAreNotBlamedOnTheNetwork() {
        RecentErrors log = RecentErrors.ofServing(Collections.nCopies(4, "peer 2 became active"), Instant.EPOCH);
        RecentErrors own = RecentErrors.ofServing(Collections.nCopies(4, "peer 1 became active"), Instant.EPOCH);
        Map<String, RecentErrors> logs = Map.of("etcd1", log, "etcd2", own, "etcd3", log);
        BrokenCluster cluster = new BrokenCluster().serving().serving().serving();

        assertThat(diagnose(cluster, logs).next()).contains("network link");
        assertThat(diagnose(cluster.withFirstNameOverwritten(), logs).next()).doesNotContain("network link");
    }

    @Test
    void aKnownFatalErrorDoesNotHideTheErrorBeforeIt() {
        BrokenCluster cluster =
                new BrokenCluster().serving().serving().ended("cannot fetch cluster info from peer urls");

        assertThat(diagnose(cluster, Map.of("etcd3", log("Forbidden"))).reasons())
                .contains("etcd3: its log says: cannot probe: Forbidden");
    }

    @Test
    void looksAgainIfMembersRunAndNoneAnswers() {
        assertThat(new BrokenCluster()
                        .unanswering(MemberFixtures.restarting(PEM))
                        .assessment()
                        .mayBeOutdated())
                .isTrue();
        assertThat(new BrokenCluster().unanswering().assessment().mayBeOutdated())
                .isTrue();
        assertThat(new BrokenCluster()
                        .serving()
                        .serving()
                        .serving()
                        .assessment()
                        .mayBeOutdated())
                .isFalse();
    }

    @Test
    void looksAgainIfTheMissingVoteMayBeThatOfAMemberThatIsStarting() {
        Assessment starting =
                new BrokenCluster().damaged().leaderless(2, 10).unanswering().assessment();
        Assessment apart = new BrokenCluster()
                .damaged()
                .leaderless(2, 10)
                .leaderless(2, 10)
                .assessment();

        assertThat(List.of(starting, apart))
                .extracting(Assessment::condition)
                .containsOnly(ClusterCondition.LEADERLESS);
        assertThat(starting.mayBeOutdated()).isTrue();
        assertThat(apart.mayBeOutdated()).isFalse();
    }

    @Test
    void aKnownErrorGetsItsRemedyWithoutAQuorumToo() {
        assertThat(diagnose(
                                new BrokenCluster().ended("failed to update; member unknown"),
                                Map.of("etcd1", new RecentErrors(List.of(), 2)))
                        .next())
                .contains("restore the snapshot again");
    }

    @Test
    void anErrorThatDidNotStopTheMemberIsNotShownAsTheCause() {
        BrokenCluster cluster = new BrokenCluster().serving().serving().stopped(2, 9);
        cluster.runs = new RunEvidence(RunReports.NONE, Optional.empty(), Map.of("etcd3", log("Forbidden")));

        String shown =
                new AssessmentView(cluster.assessment()).table().caption().above();

        assertThat(shown.lines()).element(1).asString().contains("etcd3: etcd is not running");
        assertThat(shown).contains("Forbidden");
    }
}

package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceSubject;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.MemberInstallation;
import dev.quorate.diagnosis.evidence.UnknownCluster;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.store.StoredCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters whose member list was changed, and that have not come back. */
class MembershipMistakesTest {
    @Test
    void theMemberThatIsKeptLosesTheForceFlagFirst() {
        Advice removal =
                AdviceTarget.of("").advise(Action.REMOVE_FORCE_FLAG, List.of("etcd1", "etcd2"), "/etc/etcd.conf");

        assertThat(AdviceTarget.of("")
                        .advise(Action.REBUILD_MEMBER, List.of("etcd2"))
                        .includes(removal))
                .isFalse();
    }

    @Test
    void aRemovedMemberThatStartedEmptyDoesNotTurnAStartIntoARecovery() {
        ClusterEvidence all = new BrokenCluster()
                .leaderless(2, 10)
                .stopped(2, 10)
                .stopped(1, 3)
                .in(new ExternalManagement(Optional.empty(), false, Optional.empty(), true, Optional.empty()))
                .evidence();
        List<MemberEvidence> members = new ArrayList<>(all.members());
        MemberEvidence last = members.removeLast();
        members.add(new MemberEvidence(last.name(), Optional.empty(), false, last.host(), "", last.findings()));

        assertThat(diagnose(all, all.subject(), members).next()).startsWith("cluster up");
    }

    @Test
    void theOperatorChoosesIfEachMemberHasAlwaysBeenAlone() {
        var alone = new ExternalManagement(Optional.empty(), false, Optional.empty(), true, Optional.empty());

        Diagnosis found = new BrokenCluster()
                .stopped(2, 10)
                .in(alone)
                .stopped(2, 30)
                .in(alone)
                .assessment()
                .diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.SPLIT);
        assertThat(found.reasons()).noneMatch(text -> text.contains("lost its data"));
        assertThat(found.advice())
                .filteredOn(step -> step.action() == Action.FORCE_FROM_MEMBER)
                .hasSize(2)
                .allMatch(Advice::conditional);
    }

    @Test
    void theSideThatIsKeptGetsAQuorumBeforeAnotherMemberIsRebuiltFromIt() {
        Diagnosis found = new BrokenCluster()
                .leaderless(2, 10)
                .stopped(2, 10)
                .foreign()
                .answering(MemberFixtures.CLUSTER, "etcd1", 13)
                .rescued("etcd3", 5)
                .assessment()
                .diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.SPLIT);
        assertThat(found.advice()).extracting(Advice::action).startsWith(Action.START_MEMBERS, Action.REBUILD_MEMBER);
    }

    @ParameterizedTest
    @ValueSource(longs = {6, 500})
    void theOperatorChoosesIfNoSideHasMostMembers(long revisionOfLoneMember) {
        Diagnosis found = new BrokenCluster()
                .leaderless(2, 10)
                .serving()
                .answering(MemberFixtures.CLUSTER, "etcd1", 13)
                .rescued("etcd2", revisionOfLoneMember)
                .diagnosis();

        assertThat(found.advice())
                .allMatch(Advice::conditional)
                .extracting(Advice::command)
                .containsExactly(
                        "recover force-new-cluster prod --from etcd1", "recover force-new-cluster prod --from etcd2");
    }

    @Test
    void aMemberThatItsOwnDataShowsAsRemovedIsNotStartedForAQuorum() {
        List<Member> listed = List.of(new Member(2, "etcd2", List.of(), List.of("http://b:2379"), false));
        var stored = new StoredCluster(Optional.empty(), 10, 2, listed, false, List.of(), Map.of(), List.of(), 1, 1);
        var data = new DataDirectory(
                MemberFixtures.log(MemberFixtures.CLUSTER, 2, 10),
                Optional.of(new MemberDatabase(10, Optional.empty(), 20_000, stored)),
                Optional.empty());

        Diagnosis found = new BrokenCluster()
                .stopped(MemberFixtures.findings(Optional.of(data), "", List.of()))
                .withoutData()
                .diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.QUORUM_LOST);
        assertThat(found.next()).isEqualTo("recover force-new-cluster prod");
    }

    @Test
    void aJoinerNeedsNoManualStepForAnInitialClusterThatEtcdCannotParse() {
        String error = "discovery failed: error setting up initial cluster: URL scheme must be http, https or unix: ";

        Diagnosis found = new BrokenCluster()
                .serving()
                .serving()
                .stopped(MemberFixtures.findings(Optional.empty(), error, List.of()))
                .diagnosis();

        assertThat(found.next()).startsWith("member replace etcd3");
    }

    @Test
    void theClosedPortOfAMemberWithoutDataIsNotBlamedOnAFirewall() {
        Diagnosis found = new BrokenCluster()
                .serving()
                .serving()
                .withoutData()
                .withClosedClientUrl("etcd3", "https://10.0.0.3:2379")
                .diagnosis();

        assertThat(found.next()).startsWith("member replace etcd3");
    }

    @Test
    void aBareHostIsLeftOutAlthoughOnlyAForeignMemberAnswers() {
        MemberFindings none = MemberFixtures.findings(Optional.empty(), "", List.of());
        var bare = new MemberFindings(
                none.data(),
                "",
                List.of(),
                none.certificates(),
                new MemberInstallation(Optional.empty(), 0, List.of(HostFact.of("host-reset", "/etc/etcd"))),
                Optional.empty(),
                ExternalManagement.OWN);
        Assessment found = new BrokenCluster()
                .add(
                        Optional.of(MemberFixtures.status(1)),
                        Optional.of(MemberFixtures.host(State.RUNNING, 50_000_000_000L)),
                        "",
                        Optional.of(MemberFixtures.findings(MemberFixtures.dataAt(1, 6, 6), "", List.of())))
                .in(new ExternalManagement(Optional.empty(), false, Optional.empty(), true, Optional.empty()))
                .foreign()
                .stopped(bare)
                .assessment();

        assertThat(found.diagnosis().advice().getFirst().command())
                .isEqualTo("recover force-new-cluster prod --from etcd2 --without etcd3");
    }

    @Test
    void aVoterThatOnlyTheDatabaseListsCountsTowardsTheQuorum() {
        List<Member> listed = List.of(
                new Member(1, "etcd1", List.of(), List.of("http://a:2379"), false),
                new Member(2, "", List.of("http://b:2380"), List.of(), false));
        var stored = new StoredCluster(Optional.empty(), 10, 2, listed, false, List.of(), Map.of(), List.of(), 0, 0);
        var data = new DataDirectory(
                MemberFixtures.log(MemberFixtures.CLUSTER, 2, 10),
                Optional.of(new MemberDatabase(10, Optional.empty(), 20_000, stored)),
                Optional.empty());
        ClusterEvidence all = new BrokenCluster().leaderless(2, 10).evidence();
        var overSsh = new EvidenceSubject(
                "etcd",
                "",
                all.subject().known(),
                Optional.of(new UnknownCluster("etcd", List.of("10.0.0.1"), "", "")));

        Diagnosis found =
                diagnose(all, overSsh, List.of(all.members().getFirst().with(data)));

        assertThat(found.condition()).isEqualTo(ClusterCondition.QUORUM_LOST);
        assertThat(found.reasons()).anyMatch(text -> text.contains("http://b:2380 and never started"));
        assertThat(found.advice())
                .filteredOn(step -> step.action() == Action.FORCE_NEW_CLUSTER)
                .singleElement()
                .satisfies(step -> assertThat(step.assumes(Precondition.Kind.JOIN_GIVEN_UP))
                        .containsExactly("2"));
    }

    private static Diagnosis diagnose(ClusterEvidence all, EvidenceSubject subject, List<MemberEvidence> members) {
        return DiagnosisRules.assess(new ClusterEvidence(
                        subject, all.client(), members, all.site(), all.past(), all.records(), all.depth()))
                .diagnosis();
    }
}

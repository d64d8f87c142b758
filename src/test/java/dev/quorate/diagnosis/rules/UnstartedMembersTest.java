package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClientEvidence;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnstartedMembersTest {

    @Test
    void aMemberWhoseVoteTheQuorumNeedsIsInspectedAndNotRemoved() {
        ClusterEvidence all = new BrokenCluster().serving().serving().serving().evidence();
        MemberEvidence leader = all.members().getFirst();
        var unstarted = new MemberState(
                new Member(9, "", List.of("http://b.test:2380"), List.of(), false),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO);
        var state = new ClusterState(
                all.clusterId().orElseThrow(), List.of(leader.state().orElseThrow(), unstarted), Optional.of(true));

        Diagnosis found = DiagnosisRules.assess(new ClusterEvidence(
                        all.subject(),
                        ClientEvidence.of(state, ServingEvidence.NONE),
                        List.of(leader, MemberEvidence.withoutHost(unstarted)),
                        all.site(),
                        all.past(),
                        all.records(),
                        all.depth()))
                .diagnosis();

        assertThat(found.condition()).isEqualTo(ClusterCondition.DEGRADED);
        assertThat(found.advice()).extracting(Advice::command).containsExactly("recover --hosts b.test");
    }

    @Test
    void noRemovalIsAdvisedFromAListThatShowsAnAnsweringMemberAsUnstarted() {
        ClusterEvidence all =
                new BrokenCluster().serving().serving().serving().unstarted().evidence();
        List<MemberEvidence> members = new ArrayList<>(all.members());
        MemberState third = members.get(2).state().orElseThrow();
        var nameless = new Member(third.member().id(), "", List.of("http://c.test:2380"), List.of(), false);
        members.set(
                2,
                MemberEvidence.withoutHost(
                        new MemberState(nameless, third.endpoint(), third.status(), Optional.empty(), Duration.ZERO)));
        var state = new ClusterState(
                all.clusterId().orElseThrow(),
                members.stream().flatMap(member -> member.state().stream()).toList(),
                Optional.of(true));

        Diagnosis found = DiagnosisRules.assess(new ClusterEvidence(
                        all.subject(),
                        ClientEvidence.of(state, ServingEvidence.NONE),
                        members,
                        all.site(),
                        all.past(),
                        all.records(),
                        all.depth()))
                .diagnosis();

        assertThat(found.advice())
                .extracting(Advice::command)
                .contains("recover --hosts c.test,10.0.0.9")
                .noneMatch(command -> command.startsWith("member remove"));
    }

    @Test
    void anUnstartedMemberIsRemovedBeforeAnotherOneJoins() {
        Diagnosis diagnosis = new BrokenCluster()
                .serving()
                .serving()
                .serving()
                .withoutData()
                .unstarted()
                .diagnosis();

        assertThat(diagnosis.advice())
                .extracting(Advice::action)
                .containsExactly(Action.START_ETCD, Action.REMOVE_MEMBER, Action.REPLACE_MEMBER);
        assertThat(diagnosis.advice().get(1).conditional()).isTrue();
    }

    @Test
    void aSuccessorWithoutANameInTheDatabaseReplacesAMember() {
        List<Member> members = List.of(
                new Member(1, "etcd1", List.of(), List.of(), false), new Member(9, "", List.of(), List.of(), false));
        var cluster = new StoredCluster(Optional.empty(), 50, 2, members, false, List.of(), Map.of(), List.of(), 0, 0);
        var later = new DataDirectory(
                MemberFixtures.log(MemberFixtures.CLUSTER, 2, 50),
                Optional.of(new MemberDatabase(40, Optional.empty(), 20_000, cluster)),
                Optional.empty());

        assertThat(MemberFixtures.dataAt(3, 0, 3).orElseThrow().isReplacedIn(later, "etcd3"))
                .isTrue();
        assertThat(MemberFixtures.dataAt(9, 0, 3).orElseThrow().isReplacedIn(later, "etcd3"))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 50, true", "0, 50, false", "1, 10, false"})
    void aRemovalCountsAlthoughTheDatabaseDoesNotHaveItsIndex(long removed, long last, boolean replaced) {
        List<Member> members = List.of(
                new Member(1, "etcd1", List.of(), List.of(), false), new Member(9, "", List.of(), List.of(), false));
        var cluster =
                new StoredCluster(Optional.empty(), 5, 2, members, false, List.of(), Map.of(), List.of(), 0, removed);
        var later = new DataDirectory(
                MemberFixtures.log(MemberFixtures.CLUSTER, 2, last),
                Optional.of(new MemberDatabase(4, Optional.empty(), 20_000, cluster)),
                Optional.empty());

        assertThat(MemberFixtures.dataAt(3, 4, 10).orElseThrow().isReplacedIn(later, "etcd3"))
                .isEqualTo(replaced);
    }
}

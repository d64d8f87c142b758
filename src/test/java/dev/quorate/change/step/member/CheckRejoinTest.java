package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.GuardTrial;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckRejoinTest {

    private final FakeCluster cluster = LivingMembers.three();

    @Test
    void aMemberOfAHealthyClusterMayLeave() throws Exception {
        assertThat(check("etcd2")).isInstanceOf(StepState.Done.class);
    }

    @Test
    void aVoterStaysWhileAnotherMemberHasNotFinishedJoining() throws Exception {
        cluster.unstarted(4, "http://peer4:2380", true);

        assertThat(check("etcd2"))
                .isEqualTo(StepState.blocked(
                        "4 (http://peer4:2380) is still a learner, so etcd2 would not be able to rejoin the cluster",
                        "finish the command that added the learner, or run: member remove 4"));
        assertThat(check("etcd4")).isInstanceOf(StepState.Done.class);
    }

    @Test
    void aVoterThatIsDownAlsoStaysWhileAnotherMemberIsALearner() throws Exception {
        cluster.member(5, "etcd5", "http://e5").unstarted(6, "http://peer6:2380", true);

        assertThat(check("etcd5"))
                .isEqualTo(StepState.blocked(
                        "6 (http://peer6:2380) is still a learner, so etcd5 would not be able to rejoin the cluster",
                        "finish the command that added the learner, or run: member remove 6"));
    }

    @Test
    void whileVotersAreDownOnlyTheyMayLeave() throws Exception {
        cluster.member(4, "etcd4", "http://e4").member(5, "etcd5", "http://e5");

        assertThat(check("etcd2"))
                .isEqualTo(StepState.blocked(
                        "etcd4 is not responding, and removing etcd2 would take away a second vote",
                        "repair etcd4 first: recover prod"));
        assertThat(check("etcd5")).isInstanceOf(StepState.Done.class);
    }

    @Test
    void aMemberWithWrongDataLeavesWhileAVoterIsDown() throws Exception {
        cluster.member(4, "etcd4", "http://e4").member(5, "etcd5", "http://e5");

        assertThat(check("etcd2", true)).isInstanceOf(StepState.Done.class);
    }

    @Test
    void aMemberThatIsAheadOfTheMajorityLeavesOnlyIfItsWritesAreGivenUp() throws Exception {
        var header = new ResponseHeader(FakeCluster.CLUSTER, 3, 500, 3);
        cluster.answering("http://e3", new EndpointStatus(header, "3.5.30", 1, 1, 1, 100, 3, 100, false, List.of()));
        JoiningMember ahead = LivingMembers.newcomers("etcd3").getFirst();

        assertThat(check("etcd3", true))
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason())
                                .startsWith("etcd3 is at revision 500, but the majority is only at revision 9"));
        assertThat(check("etcd2", true)).isInstanceOf(StepState.Done.class);
        assertThat(new CheckRejoin(ahead, LivingMembers.living(cluster), true, OwnWrites.DISCARD).inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @Test
    void aStoppedMemberWhoseDataCannotBeReadLeavesOnlyIfItsWritesAreGivenUp() throws Exception {
        var trial = new GuardTrial();
        trial.withData(() -> {
            throw OperatorException.of(ExitCode.IO, "cannot read the log");
        });
        RunningCluster others = LivingMembers.living(new FakeCluster("http://e2", "http://e3")
                .member(1, "etcd1", "http://e1")
                .member(2, "etcd2", "http://e2")
                .member(3, "etcd3", "http://e3")
                .answering("http://e2", 2, 2, 100)
                .answering("http://e3", 3, 2, 100));
        var leaving = new JoiningMember(trial.node());

        assertThat(new CheckRejoin(leaving, others, false, OwnWrites.KEEP).inspect())
                .isInstanceOfSatisfying(StepState.Blocked.class, blocked -> {
                    assertThat(blocked.reason()).contains("cannot read the log");
                    assertThat(blocked.remedy()).contains("recover member etcd1 prod --discard-writes");
                });
        assertThat(new CheckRejoin(leaving, others, false, OwnWrites.DISCARD).inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @ParameterizedTest
    @CsvSource({"5, 500, true", "1, 500, false", "5, 1000000000, false"})
    void theRevisionOfALoneMemberDoesNotDecideOverTheWritesOfTheClusterThatItHasLeft(
            long own, long lone, boolean refused) throws Exception {
        var trial = new GuardTrial();
        trial.withData(() -> Optional.of(dataOfThree(own)));
        var header = new ResponseHeader(FakeCluster.CLUSTER, 2, lone, 3);
        RunningCluster alone = LivingMembers.living(new FakeCluster("http://e2")
                .member(2, "etcd2", "http://e2")
                .answering("http://e2", new EndpointStatus(header, "3.5.30", 1, 1, 2, 100, 3, 100, false, List.of())));

        assertThat(new CheckRejoin(new JoiningMember(trial.node()), alone, true, OwnWrites.KEEP).inspect())
                .isInstanceOf(refused ? StepState.Blocked.class : StepState.Done.class);
    }

    private static DataDirectory dataOfThree(long revision) {
        List<Member> members = LongStream.rangeClosed(1, 3)
                .mapToObj(id -> new Member(id, "etcd" + id, List.of(), List.of(), false))
                .toList();
        var stored = new StoredCluster(Optional.empty(), 9, 2, members, false, List.of(), Map.of(), List.of(), 0, 0);
        var end = new LogEnd(Path.of("0.wal"), 0, 0);
        return new DataDirectory(
                new MemberLog(1, FakeCluster.CLUSTER + 1, new LogPosition(2, 9), 2, 1, 9, false, end, Optional.empty()),
                Optional.of(new MemberDatabase(revision, Optional.empty(), 20_000, stored)),
                Optional.empty());
    }

    private StepState check(String leaving) throws InterruptedException {
        return check(leaving, false);
    }

    private StepState check(String leaving, boolean wrongData) throws InterruptedException {
        return new CheckRejoin(
                        LivingMembers.newcomers(leaving).getFirst(),
                        LivingMembers.living(cluster),
                        wrongData,
                        OwnWrites.KEEP_IF_RESPONDING)
                .inspect();
    }
}

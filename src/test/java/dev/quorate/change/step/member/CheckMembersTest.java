package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What of a cluster that lives is not as its file has it. */
@Timeout(20)
class CheckMembersTest {

    private final FakeCluster cluster = LivingMembers.three();

    @Test
    void aMemberThatTheFileDoesNotNameIsToldWithWhatToDo() throws Exception {
        assertThat(new CheckMembers(
                                LivingMembers.newcomers("etcd1", "etcd2"),
                                List.of("etcd1", "etcd2"),
                                LivingMembers.living(cluster),
                                Set.of())
                        .inspect())
                .isEqualTo(
                        StepState.leaving(
                                "",
                                List.of(
                                        "etcd3 is a member, but is not in the cluster file. To remove it, add it to the file again"
                                                + " and run 'cluster down --member etcd3'. If its host no longer exists, run 'member remove etcd3'")));
    }

    @Test
    void aMemberUnderAnotherNameIsRefused() throws Exception {
        FakeCluster renamed = at("etcd7", "http://peer1:2380");

        assertThat(new CheckMembers(
                                LivingMembers.newcomers("etcd1"),
                                List.of("etcd7"),
                                LivingMembers.living(renamed),
                                Set.of())
                        .inspect())
                .isEqualTo(StepState.blocked(
                        "etcd1 has the address of etcd7, a member that is not in the cluster file",
                        "change the name back to etcd7 and run 'cluster up'; to rename the member after that,"
                                + " change only its name and run 'cluster up'"));
    }

    @Test
    void aMemberThatTheOthersWouldLookForElsewhereIsRefused() throws Exception {
        FakeCluster elsewhere = at("etcd1", "https://10.0.0.9:2380");

        assertThat(new CheckMembers(
                                LivingMembers.newcomers("etcd1"),
                                List.of("etcd1"),
                                LivingMembers.living(elsewhere),
                                Set.of())
                        .inspect())
                .isEqualTo(
                        StepState.blocked(
                                "the cluster has etcd1 registered at https://10.0.0.9:2380, but the cluster file specifies"
                                        + " http://peer1:2380",
                                "undo the change in the cluster file; to move the member to another host, run 'cluster"
                                        + " migrate etcd1=ADDRESS'"
                                        + ". To keep a peer URL that was changed on the member's host, run 'cluster up --update-file' instead"));
    }

    /** etcd makes its membership of {@code initial-cluster}, whatever a member advertises. */
    @Test
    void aMemberThatWasFoundedByItsAddressMayAdvertiseItsName() throws Exception {
        JoiningMember named = with(
                LivingMembers.newcomer(new FakeHost("etcd1"), "etcd1", "http://etcd1.lan:2380", 3, 5),
                Map.of(
                        Setting.INITIAL_CLUSTER, "etcd1=http://10.0.0.1:2380,etcd2=http://10.0.0.2:2380",
                        Setting.LISTEN_PEER_URLS, "http://10.0.0.1:2380"));

        assertThat(new CheckMembers(
                                List.of(named),
                                List.of("etcd1"),
                                LivingMembers.living(at("etcd1", "http://10.0.0.1:2380")),
                                Set.of())
                        .inspect())
                .isEqualTo(StepState.done());
        assertThat(new CheckMembers(
                                List.of(named),
                                List.of("etcd1"),
                                LivingMembers.living(at("etcd1", "http://10.0.0.2:2380")),
                                Set.of())
                        .inspect())
                .isInstanceOf(StepState.Blocked.class);
        assertThat(new CheckMembers(
                                List.of(named),
                                List.of("etcd7"),
                                LivingMembers.living(at("etcd7", "http://10.0.0.1:2380")),
                                Set.of())
                        .inspect())
                .isInstanceOf(StepState.Blocked.class);
    }

    private static FakeCluster at(String name, String peerUrl) {
        return new FakeCluster("http://e1").startedLearner(7, name, peerUrl).answering("http://e1", 7, 7, 100);
    }

    private static JoiningMember with(JoiningMember member, Map<Setting, String> settings) {
        Node node = member.node();
        NodeSettings changed = node.settings();
        for (Map.Entry<Setting, String> each : settings.entrySet()) {
            changed = changed.with(each.getKey(), each.getValue());
        }
        return new JoiningMember(TestNode.of(
                node.name(),
                node.host(),
                node.definition(),
                node.program(),
                new Node.Configuration(
                        node.configuration().form(), node.configuration().file(), changed),
                node.owner(),
                node.joined()));
    }

    @Test
    void anotherPortForTheClientsOfALivingClusterIsRefused() throws Exception {
        FakeCluster serving = new FakeCluster("http://e1:2379")
                .member(1, "etcd1", "http://e1:2379")
                .answering("http://e1:2379", 1, 1, 100);
        JoiningMember elsewhere = with(
                LivingMembers.newcomer(new FakeHost("etcd1"), "etcd1", "http://peer1:2380", 3, 5),
                Map.of(Setting.ADVERTISE_CLIENT_URLS, "http://e1:2389"));

        assertThat(new CheckMembers(List.of(elsewhere), List.of("etcd1"), LivingMembers.living(serving), Set.of())
                        .inspect())
                .isEqualTo(StepState.blocked(
                        "etcd1 serves clients on port 2379, but the cluster file specifies 2389",
                        "change the port back and run 'cluster up', then change it again while the hosts of all"
                                + " members are reachable"));
    }

    /** The file gives all members the same port, so it was not the file that changed. */
    @Test
    void aPortThatOneMemberWasGivenByHandIsNoReasonToRefuseWhatTheFileSays() throws Exception {
        FakeCluster edited = new FakeCluster("http://e1:2379")
                .member(1, "etcd1", "http://e1:2379")
                .member(2, "etcd2", "http://e2:22379")
                .answering("http://e1:2379", 1, 1, 100)
                .answering("http://e2:22379", 2, 1, 100);
        List<JoiningMember> expected = Stream.of("1", "2")
                .map(number -> with(
                        LivingMembers.newcomer(
                                new FakeHost("etcd" + number), "etcd" + number, "http://peer" + number + ":2380", 3, 5),
                        Map.of(Setting.ADVERTISE_CLIENT_URLS, "http://e" + number + ":2379")))
                .toList();

        assertThat(new CheckMembers(expected, List.of("etcd1", "etcd2"), LivingMembers.living(edited), Set.of())
                        .inspect())
                .isEqualTo(StepState.done());
    }

    @Test
    void aPeerPortThatOneMemberWasGivenByHandIsLedBackToTheFile() throws Exception {
        FakeCluster edited = new FakeCluster("http://e1")
                .startedLearner(7, "etcd1", "http://peer1:22380")
                .startedLearner(8, "etcd2", "http://peer2:2380")
                .answering("http://e1", 7, 7, 100);

        assertThat(new CheckMembers(
                                LivingMembers.newcomers("etcd1", "etcd2"),
                                List.of("etcd1", "etcd2"),
                                LivingMembers.living(edited),
                                Set.of())
                        .inspect())
                .isEqualTo(
                        StepState.blocked(
                                "the cluster has etcd1 registered at http://peer1:22380, but the cluster file specifies"
                                        + " http://peer1:2380",
                                "run 'member update etcd1 --peer-urls=http://peer1:2380', then 'cluster up'"
                                        + ". To keep a peer URL that was changed on the member's host, run 'cluster up --update-file' instead"));
    }

    @Test
    void versionsThatEtcdDoesNotTakeInOneStepAreRefused() throws Exception {
        assertThat(new CheckMembers(
                                ofVersion(3, 4),
                                List.of("etcd1"),
                                LivingMembers.living(LivingMembers.three()),
                                Set.of())
                        .inspect())
                .isEqualTo(StepState.blocked(
                        "the members run etcd 3.5.16, but the cluster file specifies 3.4.10",
                        "set the newer version in the cluster file, because etcd 3.4 cannot run in a cluster of"
                                + " version 3.5"));
        assertThat(new CheckMembers(
                                ofVersion(3, 7),
                                List.of("etcd1"),
                                LivingMembers.living(LivingMembers.three()),
                                Set.of())
                        .inspect())
                .isEqualTo(StepState.blocked(
                        "the members run etcd 3.5.16, but the cluster file specifies 3.7.10",
                        "restore the old version in the cluster file, then run cluster upgrade 3.7.10"));
        assertThat(new CheckMembers(
                                ofVersion(3, 6),
                                List.of("etcd1"),
                                LivingMembers.living(LivingMembers.three()),
                                Set.of())
                        .inspect())
                .isEqualTo(StepState.done());
    }

    private static List<JoiningMember> ofVersion(int major, int minor) {
        return Stream.of("1", "2", "3")
                .map(number -> LivingMembers.newcomer(
                        new FakeHost("etcd" + number), "etcd" + number, "http://peer" + number + ":2380", major, minor))
                .toList();
    }

    @Test
    void aMemberThatWasAddedByHandAndNeverStartedIsTold() throws Exception {
        cluster.unstarted(0xabc, "https://10.0.0.9:2380", true);

        assertThat(new CheckMembers(
                                LivingMembers.newcomers("etcd1", "etcd2", "etcd3"),
                                List.of("etcd1", "etcd2"),
                                LivingMembers.living(cluster),
                                Set.of())
                        .inspect())
                .isEqualTo(StepState.leaving(
                        "",
                        List.of(
                                "member abc was added with the peer URL https://10.0.0.9:2380, which is not in the cluster"
                                        + " file. When the cluster has a quorum, remove it with 'member remove abc'")));
    }

    @Test
    void aMemberOnRecordIsToldWhereTheClusterDoesNotAnswer() throws Exception {
        Step step = new CheckMembers(
                LivingMembers.newcomers("etcd1", "etcd2"),
                List.of("etcd1", "etcd2", "etcd3"),
                LivingMembers.living(new FakeCluster("http://e1")),
                Set.of());

        assertThat(step.inspect())
                .isEqualTo(StepState.leaving(
                        "",
                        List.of("etcd3 is recorded as a member, but is not in the cluster file. To remove it, add it to"
                                + " the file again and run 'cluster down --member etcd3'. If its host no longer exists, run"
                                + " 'member remove etcd3'")));
    }

    @Test
    void aNewcomerOnItsWayIsNoStranger() throws Exception {
        cluster.unstarted(4, "https://10.0.0.4:2380", true);

        List<JoiningMember> expected = new ArrayList<>(LivingMembers.newcomers("etcd1", "etcd2", "etcd3"));
        expected.add(LivingMembers.newcomer(new FakeHost("etcd4"), "etcd4", "https://10.0.0.4:2380", 3, 5));

        assertThat(new CheckMembers(
                                expected, List.of("etcd1", "etcd2", "etcd3"), LivingMembers.living(cluster), Set.of())
                        .inspect())
                .isEqualTo(StepState.done());
    }
}

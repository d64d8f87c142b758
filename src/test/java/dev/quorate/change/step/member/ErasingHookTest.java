package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.UnitHook;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErasingHookTest {
    private static final String LIST =
            ShellScript.file("unit-hooks", "").reads("etcd.service").line();

    private final FakeHost host = new FakeHost("etcd1").withService("etcd.service", ServiceStatus.State.RUNNING);

    @Test
    void noStopRunsAHookThatDeletesTheData() throws Exception {
        StopMember stop = StopMember.regardlessOfQuorum(node("ExecStopPost"));

        assertThat(stop.inspect()).isInstanceOf(StepState.Blocked.class);
        assertThatThrownBy(stop::apply).hasMessageContaining("will delete /var/lib/etcd");
        assertThat(host.changes()).isEmpty();
    }

    @Test
    void aMemberThatMustReturnIsNotStopped() throws Exception {
        Node node = node("ExecStartPre");

        assertThat(StartMember.refusalOfRestart(node)).get().asString().contains("will delete");
        assertThatThrownBy(StopMember.forOutage(node, new DeletedDatabases(List.of()))::kill)
                .hasMessageContaining("will delete");
        assertThatThrownBy(StopMember.keepingQuorum(node, LivingMembers.living(new FakeCluster()))::apply)
                .hasMessageContaining("will delete");
    }

    @Test
    void aHookAtTheStartDoesNotPreventAFence() throws Exception {
        Node node = node("ExecStartPre");

        StopMember.regardlessOfQuorum(node).apply();

        assertThat(node.state()).isEqualTo(ServiceStatus.State.STOPPED);
    }

    @Test
    void newDataIsNotDeletedEither() throws Exception {
        host.withService("etcd.service", ServiceStatus.State.STOPPED);

        assertThat(StartMember.withNewData(node("ExecStartPre")).inspect())
                .asString()
                .contains("will delete");
    }

    @Test
    void anOutageIsRefusedInAdvanceIfAMissingDatabaseCannotBeCopied() {
        Node node = TestNode.on(host.withOpenFiles("unreadable\n"), Path.of("/var/lib/etcd"));

        assertThatThrownBy(StopMember.forOutage(node, new DeletedDatabases(List.of(node)))::inspect)
                .hasMessageContaining("no permission to list its open files");
    }

    @Test
    void aMemberThatIsDownCanStillBeFenced() throws Exception {
        host.withService("etcd.service", ServiceStatus.State.STOPPED);

        assertThat(StopMember.regardlessOfQuorum(node("ExecStopPost")).inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @Test
    void hooksThatCannotBeReadAreUnknown() throws Exception {
        Node node = node("ExecStop");
        host.answering(LIST, 1, "", "timed out");

        assertThat(UnitHook.problems(node)).extracting(HostFact::kind).containsExactly(HostFact.Kind.FILES_UNKNOWN);
    }

    @Test
    void dataIsNotMovedIfTheStopRemovesTheMember() throws Exception {
        Node former = node("ExecStop");
        host.answering(LIST, "hook ExecStop /stop\ntext etcdctl member remove 1\n")
                .answeringBeginning("sh -c", "")
                .withDirectory(former.data(), FileAccess.PRIVATE_DIRECTORY);

        var move = new MoveData(
                former, TestNode.on(host, Path.of("/srv/new")), LivingMembers.living(new FakeCluster()), true, "now");

        assertThat(move.inspect()).asString().contains("will remove a member");
    }

    private Node node(String setting) {
        host.answering(LIST, "hook " + setting + " /bin/rm\ntext /bin/rm -rf /var/lib/etcd\n");
        return TestNode.adopted(host);
    }

    @Test
    void aMemberIsNotRemovedIfItsHooksCannotBeRead() throws Exception {
        StopMember stop = StopMember.afterRemoval(node("ExecStop"), LivingMembers.living(new FakeCluster()));
        host.answering(LIST, 1, "", "timed out");

        assertThat(new CheckPreconditions("etcd1", List.of(Stage.of(stop))).inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("timed out");
    }
}

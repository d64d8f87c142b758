package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.StartedCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** When a member must not leave, and when it must not come back. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LeavingMembersIT {

    @TempDir
    static Path directory;

    @StartedCluster
    private static LocalCluster cluster;

    @Test
    @Order(1)
    void aStoppedMemberThatIsAheadIsRebuiltOnlyIfItsWritesAreGivenUp() throws Exception {
        List<Node> majority = List.of(node("etcd1"), node("etcd2"));
        stop("etcd1", "etcd2");
        for (Node node : majority) {
            node.run(ShellCommand.changes("cp", "-a", node.data(), directory.resolve("old-" + node.name())))
                    .orThrow();
        }
        start("etcd1", "etcd2");
        try (var client = new IndependentClient(cluster.settings())) {
            for (int i = 0; i < 20; i++) {
                client.put("only-here", "1");
            }
        }
        Waits.await("all members have the writes")
                .until(() -> cluster.state()
                                .statuses()
                                .filter(status -> status.header().revision() > 20)
                                .count()
                        == 3);
        stop("etcd3", "etcd1", "etcd2");
        for (Node node : majority) {
            Files.move(node.data(), directory.resolve("new-" + node.name()));
            Files.move(directory.resolve("old-" + node.name()), node.data());
        }
        start("etcd1", "etcd2");
        List<Member> members = cluster.state().listed();

        for (String line : List.of("member replace etcd3 lab --yes", "recover member etcd3 lab --yes")) {
            assertThat(program().commandFails(line).errorText())
                    .containsPattern("etcd3 is at revision \\d+, but the majority is only at revision")
                    .contains("--discard-writes");
        }
        assertThat(cluster.state().listed()).containsExactlyInAnyOrderElementsOf(members);
        assertThat(node("etcd3").readData().orElseThrow().revision()).isGreaterThan(20);

        program().commandSucceeds("recover member etcd3 lab --discard-writes --yes");
        assertThat(cluster.state().votes().healthy()).isEqualTo(3);
    }

    @Test
    @Order(2)
    void anInterruptedShrinkHoldsBackClusterUpUntilItIsFinished() throws Exception {
        var shrink = new ShrinkCluster(cluster.known().member("etcd3"), PlanOptions.NONE, LocalCluster::save);
        PlanListener killed = new PlanListener() {
            @Override
            public void stepApplying(Step step) {
                if (step.title().equals("update cluster file")) {
                    throw new IllegalStateException("killed");
                }
            }
        };
        assertThatThrownBy(() -> TestRuns.change(cluster.operations(), cluster.known(), shrink, killed))
                .hasMessageContaining("killed");
        stop("etcd2");

        for (String line : List.of("cluster up lab --yes", "cluster grow etcd4=127.0.0.9 lab --yes")) {
            assertThat(program().commandFails(line).errorText())
                    .contains("'cluster shrink etcd3' has not finished", "run 'cluster shrink etcd3 lab'");
        }
        awaitQuorum();
        assertThat(cluster.state().listed()).hasSize(2);

        program().scriptSucceeds("cluster shrink etcd3 lab --yes; cluster up lab --yes");
        assertThat(cluster.state().listed()).hasSize(2);
        assertThat(cluster.known()
                        .clusterDirectory()
                        .state(StateFile.OPERATIONS)
                        .path())
                .doesNotExist();
    }

    @Test
    @Order(3)
    void aMemberIsNotRebuiltFromOneThatHasBegunAlone() throws Exception {
        try (var client = new IndependentClient(cluster.settings())) {
            client.put("kept", "1");
            client.put("kept", "2");
        }
        stop("etcd1", "etcd2");
        Node reset = node("etcd1");
        Files.move(reset.data(), directory.resolve("lost"));
        Path settings = reset.configuration().file();
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replaceAll(",etcd[23]=[^,\"'\\s]+", "")
                        .replace("existing", "new"));
        start("etcd1");

        assertThat(program().commandFails("recover member etcd2 lab --yes").errorText())
                .containsPattern("etcd2 is at revision \\d+, but the majority is only at revision 1");
        assertThat(node("etcd2").readData().orElseThrow().revision()).isGreaterThan(1);
    }

    private static Program program() {
        return new Program(directory).findingEtcd();
    }

    private static Node node(String member) {
        return cluster.layout(member).node();
    }

    private static void stop(String... members) throws InterruptedException {
        for (String member : members) {
            node(member).services().stop(node(member).service());
        }
    }

    private static void start(String... members) throws InterruptedException {
        for (String member : members) {
            node(member).services().start(node(member).service());
        }
        awaitQuorum();
    }

    private static void awaitQuorum() {
        Waits.await("a quorum")
                .until(() -> cluster.etcd()
                        .tryProbe()
                        .filter(state -> state.votes().present())
                        .isPresent());
    }
}

package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.step.member.MemberOnHost;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code cluster up} does not undo what an operator or an unfinished command has done. */
class ChangedByHandIT {

    @TempDir
    private Path home;

    private LocalCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void keepsTheDataDirectoryAndTheNameThatAMemberUses() throws Exception {
        cluster = LocalCluster.of(home, 1);
        cluster.up();
        Node node = cluster.layout("etcd1").node();
        Path restored = node.dataDirectory().resolveSibling("restored");
        node.services().stop(node.service());
        node.run(ShellCommand.changes("cp", "-a", node.dataDirectory(), restored))
                .orThrow();
        restartWith(node, text -> text.replace(node.dataDirectory().toString(), restored.toString()));
        try (var client = new IndependentClient(cluster.settings())) {
            client.put("restored", "1");
        }

        assertThatThrownBy(this::upWithOutage)
                .hasStackTraceContaining("runs with the data directory " + restored + " (revision ")
                .hasStackTraceContaining("the cluster file has " + node.dataDirectory() + " (revision ");
        node.services().stop(node.service());
        assertThatThrownBy(this::upWithOutage)
                .hasStackTraceContaining("is configured with the data directory " + restored);

        Files.move(node.dataDirectory(), restored.resolveSibling("before"));
        Files.move(restored, node.dataDirectory());
        upWithOutage();
        assertThat(cluster.missing(List.of("restored"))).isEmpty();

        restartWith(node, text -> text.replaceFirst("(?m)^name: .*", "name: other"));
        Waits.await("the new name is in the database")
                .until(() -> new MemberOnHost(cluster.layout("etcd1")).refusal().isPresent());
        assertThatThrownBy(this::upWithOutage).hasStackTraceContaining("other");
        assertThat(cluster.state().members().getFirst().name()).isEqualTo("other");
    }

    @Test
    void keepsTheNewAuthorityOfAnUnfinishedRotation() throws Exception {
        cluster = LocalCluster.of(home, 1);
        cluster.up();
        KnownCluster known = cluster.known();
        var rotation = new AuthorityRotation(known.pki(Clock.systemUTC()), Clock.systemUTC());
        rotation.prepare(known.spec().certificates().authority().request());
        Path trusted = cluster.layout("etcd1")
                .node()
                .settings()
                .path(Setting.TRUSTED_CA_FILE)
                .orElseThrow();
        Files.write(trusted, Files.readAllBytes(rotation.trusted()));

        upWithOutage();

        assertThat(PemFiles.certificates(trusted)).hasSize(2);
    }

    @Test
    void namesShrinkAfterARemovalByHand() {
        cluster = LocalCluster.of(home, 3);
        cluster.up();

        assertThat(program()
                        .scriptSucceeds("cluster up lab --yes; member remove etcd3")
                        .error())
                .anyMatch(line -> line.contains("run 'cluster shrink etcd3 lab'"));
        assertThat(program().runScript("recover").output()).contains("or: cluster shrink etcd3");
        assertThat(program()
                        .scriptSucceeds("cluster shrink etcd3 --yes; recover")
                        .output())
                .doesNotContain("degraded");
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }

    private void upWithOutage() {
        KnownCluster known = cluster.known();
        TestRuns.change(
                        cluster.operations(),
                        known,
                        new ClusterUp(PlanOptions.NONE.withOutage(true)),
                        PlanListener.NONE)
                .requireClear();
        known.recordApplied();
    }

    private void restartWith(Node node, UnaryOperator<String> edit) throws Exception {
        Path file = node.configuration().file();
        Files.writeString(file, edit.apply(Files.readString(file)));
        node.services().stop(node.service());
        node.services().start(node.service());
        Waits.await("etcd1 serves")
                .until(() ->
                        cluster.etcd().tryProbe().filter(ClusterState::quorum).isPresent());
    }
}

package dev.quorate.change.step.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.binary.ProgramChoice;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeProgram;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.testing.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs programs into a directory of this machine, with the scripts that hosts run. */
class InstalledBuildTest {

    private static final String COLLEAGUES =
            "#!/bin/sh\necho 'etcd Version: 3.5.30'\n#" + "-".repeat(5000) + "intact\n";
    private static final String DAMAGED = COLLEAGUES.replace("intact", "broken");

    @TempDir
    private Path root;

    private Path ours;
    private Path target;

    @BeforeEach
    void cacheABuildThatDoesNotRun() throws IOException {
        target = root.resolve("etcd");
        ours = Files.createDirectories(root.resolve("cache/official")).resolve("etcd");
        Files.write(ours, Arrays.copyOf(Files.readAllBytes(Path.of("/bin/sh")), 64));
    }

    @Test
    void keepsAnotherBuildOfTheRightVersion() throws Exception {
        onHost(COLLEAGUES);

        assertThat(install().inspect()).isInstanceOf(StepState.Done.class);
        assertThat(InstallBinaries.of(node(root), List.of(program(ours, true))).inspect())
                .as("a process")
                .isInstanceOf(StepState.Done.class);
        Files.delete(ours);
        assertThat(install().inspect()).as("an empty cache").isInstanceOf(StepState.Done.class);
    }

    @Test
    void replacesItWithFilesThatTheOperatorHasChosen() throws Exception {
        onHost(COLLEAGUES);

        assertThat(InstallBinaries.of(node(root.getRoot()), List.of(program(ours, false)))
                        .inspect())
                .isInstanceOf(StepState.Needed.class);
    }

    @Test
    void replacesAnotherVersionAndAnEmptyFile() throws Exception {
        for (String content : List.of(COLLEAGUES.replace("3.5.30", "3.5.16"), "")) {
            onHost(content);
            assertThat(install().inspect()).isInstanceOf(StepState.Needed.class);
        }
    }

    @Test
    void findsDamageInABuildThatOnlyAColleagueHas() throws Exception {
        Node node = node(root.getRoot());
        Path theirs = Files.writeString(root.resolve("theirs"), COLLEAGUES);
        node.run(InstallBinaries.receive(node, program(theirs, true), target)).orThrow();
        assertThat(install().inspect()).isInstanceOf(StepState.Done.class);

        onHost(DAMAGED);
        assertThat(install().inspect()).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void findsDamageWithoutARecordIfTheCacheHasThatBuild() throws Exception {
        Files.writeString(root.resolve("cache/etcd"), COLLEAGUES);
        onHost(COLLEAGUES);
        assertThat(install().inspect()).isInstanceOf(StepState.Done.class);

        onHost(DAMAGED);
        assertThat(install().inspect()).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void aBuildThatDoesNotRunReplacesNothing() throws Exception {
        String older = COLLEAGUES.replace("3.5.30", "3.5.16");
        onHost(older);
        ours = Files.move(ours, root.resolve("cache/etcd"));
        Files.writeString(ours.resolveSibling(".origin"), "package\n");

        assertThatThrownBy(install()::apply).hasMessageContaining("Debian's build does not run on this host");
        assertThat(target).hasContent(older);
        assertThat(root.toFile().list()).containsExactlyInAnyOrder("cache", "etcd");
    }

    private void onHost(String content) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(target, content), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Step install() {
        return InstallBinaries.of(node(root.getRoot()), List.of(program(ours, true)));
    }

    private NodeProgram program(Path source, boolean release) {
        return new NodeProgram(
                new ProgramChoice(_ -> source, root.resolve("cache/packed"), release), target, FileAccess.PROGRAM);
    }

    private Node node(Path hostRoot) {
        var host = new LocalHost("etcd1", hostRoot, new Supervisor(Map.of(), Sleeper.real()));
        Node.Configuration configuration =
                TestNode.on(host, root.resolve("data")).configuration();
        var etcd = new InstalledEtcd(target, TestNode.VERSION);
        return TestNode.of("etcd1", host, ServiceSpec.PROCESSES, etcd, configuration, Optional.empty(), true);
    }
}

package dev.quorate.change.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstallBackupAgentTest {

    private static final String FIND_TAR = "sh -c 'command -v tar && command -v gzip' sh";

    private final FakeHost host = new FakeHost("etcd1");
    private final NodeSpec member = NodeSpec.of("etcd1", "10.0.0.1");
    private final BackupAgentLayout layout = new BackupAgentLayout(
            new NodeLayout(ClusterSpec.of("demo", List.of(member)), member, host, State.NEW, true));
    private final InstallBackupAgent step =
            new InstallBackupAgent(layout, new QuoratePackage(Path.of("quorate.tar.gz"), "build-1"), host, () -> {
                throw new AssertionError("an inspection needs no directory");
            });

    @Test
    void aHostWithoutTarIsRefusedInThePlan() throws Exception {
        host.answering(FIND_TAR, 127, "", "");
        assertThat(step.inspect())
                .isInstanceOf(StepState.Blocked.class)
                .asString()
                .contains("without tar");

        host.answering(FIND_TAR, "");
        assertThat(step.inspect()).isInstanceOf(StepState.Needed.class);
    }

    @Test
    void anInstalledAgentNeedsNoTar() throws Exception {
        host.answering(FIND_TAR, 127, "", "")
                .withFile(layout.program().resolve("package"), "build-1\n", FileAccess.PUBLIC);

        assertThat(step.inspect()).isEqualTo(StepState.done());
    }
}

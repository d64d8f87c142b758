package dev.quorate.change.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.rolling.RollingMember.Need;
import dev.quorate.change.rolling.RollingMember.Standing;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.restart.AwaitedChanges.Awaited;
import dev.quorate.kernel.plan.RememberingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When new certificates are the last change of a member, so that the journals may call it complete. */
class ReplaceCertificatesTest {

    private static final String FILE = """
        name: prod
        etcd:
          version: 3.5.30
        members:
          - name: etcd1
            address: 10.0.0.1
        """;

    @TempDir
    private Path home;

    @Test
    void completeAMemberThatTurnsOutToNeedNoRestart() throws Exception {
        assertThat(completes(Need.UNKNOWN, Standing.SERVING, StepState.done())).isTrue();
    }

    @Test
    void doNotCompleteAMemberWhoseBinaryTurnsOutToDiffer() throws Exception {
        assertThat(completes(Need.UNKNOWN, Standing.SERVING, StepState.needed("it differs", List.of("copy etcd"))))
                .isFalse();
    }

    @Test
    void doNotCompleteAMemberWhoseBinaryIsUnknown() throws Exception {
        assertThat(completes(Need.UNKNOWN, Standing.SERVING, StepState.unknownUntil("fetch binaries", "not there yet")))
                .isFalse();
    }

    @Test
    void doNotCompleteABrokenMemberThatHasItsFilesButItsOldProcess() throws Exception {
        assertThat(completes(Need.YES, Standing.BROKEN, StepState.done())).isFalse();
    }

    /** {@code need} is from when the plan was built, and {@code binary} from when the certificates are replaced. */
    private boolean completes(Need need, Standing standing, StepState binary) throws InterruptedException {
        var install = new RememberingStep(new Found(binary));
        install.inspect();
        var member = new RollingMember(
                layout(),
                List.of(new Awaited(install, "its binary changes", _ -> true)),
                need,
                standing,
                Optional.of(1L));
        return new ReplaceCertificates(null, member, new Found(StepState.done())).completesMember();
    }

    private NodeLayout layout() {
        return KnownCluster.of(ClusterDocument.parse(home.resolve("cluster.yaml"), FILE), new ClusterDirectory(home))
                .layouts(each -> new FakeHost(each.name()))
                .getFirst();
    }

    private record Found(StepState inspect) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel("copy files", "etcd1");
        }

        @Override
        public void apply() {}
    }
}

package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.change.step.member.PreventEmptyStart.Purpose;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.util.List;
import org.junit.jupiter.api.Test;

class PreventEmptyStartTest {

    private final FakeHost host = new FakeHost("etcd1");
    private final NodeSpec member = NodeSpec.of("etcd1", "10.0.0.1");
    private final NodeLayout layout =
            new NodeLayout(ClusterSpec.of("prod", List.of(member)), member, host, MemberSettings.State.NEW, true);

    @Test
    void aReadOnlyUnitDirectoryIsRefusedBeforeAnyChange() throws Exception {
        host.answeringBeginning(
                        ShellScript.file("show-start-guard", "test").reads().line(), "log\n")
                .answeringBeginning(
                        ShellScript.file("is-read-only", "test").reads().line(), "");

        assertThat(new PreventEmptyStart(layout, Purpose.GUARD).inspect())
                .isInstanceOfSatisfying(StepState.Blocked.class, blocked -> {
                    assertThat(blocked.reason()).contains("quorate-data.conf cannot be written");
                    assertThat(blocked.remedy())
                            .contains("initial-cluster-state")
                            .doesNotContain("cluster guard");
                });
        assertThat(new PreventEmptyStart(layout).inspect()).asString().contains("Blocked", "--start-only");
        assertThat(new PreventEmptyStart(layout, Purpose.REPAIR).inspect())
                .isInstanceOfSatisfying(
                        StepState.Done.class,
                        done -> assertThat(done.warnings()).hasSize(1));
    }
}

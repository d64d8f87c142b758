package dev.quorate.change.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckRepairableTest {

    @Test
    void aRehearsalThatFailedIsAProblem(@TempDir Path home) {
        NodeSpec member = NodeSpec.of("etcd1", "10.0.0.1");
        ClusterSpec spec = ClusterSpec.of("prod", List.of(member));
        var host = new FakeHost("etcd1");
        List<NodeLayout> layouts = List.of(new NodeLayout(spec, member, host, MemberSettings.State.NEW, true));
        var cluster = new OperationContext(
                KnownCluster.of(
                        ClusterDocument.parse(
                                home.resolve("cluster.yaml"),
                                "{name: prod, members: [{name: etcd1, address: 10.0.0.1}]}"),
                        new StateDirectory(home)),
                layouts,
                layouts,
                _ -> host,
                null,
                _ -> Optional.empty(),
                "");
        Step step = CheckRepairable.of(cluster, true).steps().getFirst();
        OperatorException timeout = OperatorException.of(ExitCode.ERROR, "etcd1 did not answer", "check the host");

        var outcome = new StepOutcome(step, StepState.done(), false, Optional.of(timeout), Duration.ZERO);

        assertThat(CheckRepairable.problems(List.of(outcome)))
                .containsExactly(new CheckRepairable.Problem(
                        "etcd1", "a repair could not be rehearsed: etcd1 did not answer", "check the host"));
    }
}

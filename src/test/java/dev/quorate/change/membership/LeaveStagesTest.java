package dev.quorate.change.membership;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaveStagesTest {

    @Test
    void theOnlyMemberNeitherLeavesNorIsReplaced() {
        NodeSpec only = NodeSpec.of("etcd1", "10.0.0.1");
        ClusterSpec spec = ClusterSpec.of("one", List.of(only));
        NodeLayout layout = new NodeLayout(spec, only, new FakeHost("etcd1"), State.NEW, true);

        assertThatThrownBy(() -> new LeaveStages(null, layout, List.of(), (_, _) -> {}))
                .hasMessage("etcd1 is the only member, so there is no other copy of its data");
    }
}

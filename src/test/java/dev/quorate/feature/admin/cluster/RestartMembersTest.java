package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartMembersTest {

    private static final NodeSpec FIRST = NodeSpec.of("etcd1", "10.0.0.1");
    private static final NodeSpec SECOND = NodeSpec.of("etcd2", "10.0.0.2");
    private static final ClusterSpec SPEC = ClusterSpec.of("prod", List.of(FIRST, SECOND));

    private final RestartMembers restart = new RestartMembers(Set.of("etcd2"), RestartRules.DEFAULT);

    @TempDir
    private Path home;

    @Test
    void aMemberWhoseHostIsUnreachableIsStillAMember() {
        KnownCluster cluster = TestClusters.known(home, SPEC);
        JoinedMembers.keep(cluster.clusterDirectory(), SPEC);

        assertThat(restart.plan(withoutSecondHost(cluster, State.NEW))).isEmpty();
        assertThat(restart.needs(SECOND, cluster)).isTrue();
        assertThat(restart.needs(FIRST, cluster)).isFalse();
    }

    @Test
    void refusesAMemberThatHasNotJoined() {
        KnownCluster cluster = TestClusters.known(home, SPEC);

        assertThatThrownBy(() -> restart.plan(withoutSecondHost(cluster, State.EXISTING)))
                .hasMessage("etcd2 is not a member of prod yet");
    }

    private static OperationContext withoutSecondHost(KnownCluster cluster, State second) {
        NodeLayout reached = layout(FIRST, State.NEW);
        return new OperationContext(
                cluster,
                List.of(reached, layout(SECOND, second)),
                List.of(reached),
                member -> new FakeHost(member.name()),
                null,
                _ -> Optional.empty(),
                "");
    }

    private static NodeLayout layout(NodeSpec member, State state) {
        return new NodeLayout(SPEC, member, new FakeHost(member.name()), state, true);
    }
}

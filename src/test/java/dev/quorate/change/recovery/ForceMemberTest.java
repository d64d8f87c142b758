package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.Node;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import dev.quorate.testing.TestNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ForceMemberTest {

    @Test
    void failsAndNamesTheCopyIfTheOtherMembersAreStillListed() throws Exception {
        var trial = new GuardTrial();
        Node node = TestNode.adopted(trial.host());
        List<Member> members = List.of(
                new Member(3, "etcd1", List.of(), List.of(), false),
                new Member(4, "etcd2", List.of(), List.of(), false));
        trial.withData(() -> Optional.of(TestData.of(7, 5, members)));
        var step =
                new ForceMember(node, "now", new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofSeconds(1)), null);

        assertThatThrownBy(step::apply)
                .hasMessageContaining("did not remove the other members")
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure()).asString().contains("etcd.parked-now"));
        assertThat(node.status().alive()).isFalse();
    }
}

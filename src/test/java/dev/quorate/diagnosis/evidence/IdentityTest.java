package dev.quorate.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.diagnosis.evidence.EndpointEvidence.Identity;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTest {

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void aMemberThatStillNamesARemovedLeaderIsNoSeparateCluster(long leaderOfOther) {
        var member = new Identity(7, "etcd1", Set.of(1L, 2L), 3, 5);

        assertThat(member.isWith(new Identity(7, "etcd2", Set.of(1L, 2L), leaderOfOther, 5)))
                .isTrue();
        assertThat(member.isWith(new Identity(7, "etcd2", Set.of(2L), 2, 5))).isFalse();
    }
}

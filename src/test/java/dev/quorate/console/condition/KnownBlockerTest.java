package dev.quorate.console.condition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class KnownBlockerTest {

    @Test
    void aClusterWithABlockerIsNotHealthyAlthoughAllMembersRespond() throws Exception {
        Evidence corrupt = new Evidence(diagnosedAs(ClusterCondition.CORRUPT));

        assertThat(corrupt.healthy()).isFalse();
        assertThat(corrupt.text()).contains("a member has damaged data");
        assertThat(new Evidence(diagnosedAs(ClusterCondition.MIXED_VERSIONS)).healthy())
                .isTrue();
    }

    private static ClusterFacts diagnosedAs(ClusterCondition condition) {
        return (ClusterFacts) Proxy.newProxyInstance(
                ClusterFacts.class.getClassLoader(),
                new Class<?>[] {ClusterFacts.class},
                (_, call, _) ->
                        call.getName().equals("diagnosis") ? Diagnosis.of(condition) : new FakeFacts().health());
    }
}

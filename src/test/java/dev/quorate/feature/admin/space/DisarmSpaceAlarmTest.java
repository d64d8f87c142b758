package dev.quorate.feature.admin.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DisarmSpaceAlarmTest {

    private static final String A = "http://10.0.0.1:2379";

    private final FakeCluster members =
            new FakeCluster(A).member(1, "a", A).answering(A, 1, 1, 9).alarmed(1, Alarm.Type.NOSPACE);

    @Test
    void waitsForRoomWherePresentValuesTakeTheQuota() throws Exception {
        assertThat(step(16_000, false).inspect()).isEqualTo(StepState.needed("raised by a"));
        assertThat(step(16_000, true).inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.reason())
                                .isEqualTo(
                                        "the database of a still uses 20 kB of its 16 kB quota, because the current keys need that space"));
        assertThat(step(32_000, true).inspect()).isEqualTo(StepState.needed("raised by a"));
    }

    @Test
    void leavesItToThePlanToSayHowToContinue() throws Exception {
        assertThat(step(16_000, true).inspect())
                .isInstanceOfSatisfying(
                        StepState.Blocked.class,
                        blocked -> assertThat(blocked.remedy()).doesNotContain("space recover"));
    }

    private DisarmSpaceAlarm step(long quota, boolean roomMade) {
        EtcdSettings settings = new EtcdSettings(
                List.of(new Endpoint(A)),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Polling polling = new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofSeconds(1));
        return new DisarmSpaceAlarm(
                new RunningCluster("test", _ -> members, settings, polling),
                Map.of(new Endpoint(A), quota),
                () -> roomMade);
    }
}

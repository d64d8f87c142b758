package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.FakeCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MoveLeaderTest {

    @Test
    void aDeadLeaderIsNotAskedToHandOverWhileTheOthersStillNameIt() throws InterruptedException {
        FakeCluster etcd = new FakeCluster("http://b:2379", "http://c:2379")
                .member(1, "etcd1", "http://a:2379")
                .member(2, "etcd2", "http://b:2379")
                .member(3, "etcd3", "http://c:2379")
                .answering("http://b:2379", 2, 1, 9)
                .answering("http://c:2379", 3, 1, 9);
        var settings = new EtcdSettings(
                etcd.endpoints(),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        var cluster = new RunningCluster(
                "lab", _ -> etcd, settings, new Polling(Sleeper.real(), Duration.ZERO, Duration.ofMillis(1)));

        assertThat(new MoveLeader("etcd1", cluster).inspect()).isInstanceOf(StepState.Done.class);
    }
}

package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.testing.FakeCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SoakTimeTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final FakeCluster members = new FakeCluster("http://e1", "http://e2")
            .member(1, "etcd1", "http://e1")
            .member(2, "etcd2", "http://e2");
    private int polls;

    @Test
    void beginsAgainWhenTheLeaderChanges() throws Exception {
        ledBy(1);

        soak(2, () -> ledBy(polls < 3 ? 1 : 2)).pass(SECOND.multipliedBy(5));

        assertThat(polls).isEqualTo(3 + 5);
    }

    @Test
    void givesUpOnAClusterWhoseLeaderKeepsChanging() {
        ledBy(1);

        assertThatThrownBy(() -> soak(2, () -> ledBy(1 + polls % 2)).pass(SECOND.multipliedBy(5)))
                .isInstanceOf(OperatorException.class)
                .hasMessage("the member was restarted, but the cluster is not stable: the leader changed within the"
                        + " last 15 s");
    }

    @Test
    void givesUpWhereAVoterIsMissing() {
        ledBy(1);

        assertThatThrownBy(() -> soak(3, () -> {}).pass(SECOND))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("only 2 of 2 voting members were healthy");
    }

    private void ledBy(long leader) {
        members.answering("http://e1", 1, leader, 100).answering("http://e2", 2, leader, 100);
    }

    private SoakTime soak(int voters, Runnable meanwhile) {
        EtcdSettings settings = new EtcdSettings(
                List.of(new Endpoint("http://e1")),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        Polling polling = new Polling(
                _ -> {
                    polls++;
                    meanwhile.run();
                },
                SECOND.multipliedBy(10),
                SECOND);
        return new SoakTime(new RunningCluster("prod", _ -> members, settings, polling), members, voters);
    }
}

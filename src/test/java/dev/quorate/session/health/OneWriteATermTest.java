package dev.quorate.session.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.testing.FakeCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OneWriteATermTest {

    private final OneWriteATerm writes = new OneWriteATerm();
    private final AtomicInteger tries = new AtomicInteger();
    private final FakeCluster cluster = new FakeCluster("http://a:2379")
            .member(1, "a", "http://a:2379")
            .member(2, "b", "http://b:2379")
            .member(3, "c", "http://c:2379")
            .answering("http://a:2379", 1, 1, 90);

    @Test
    void triesOnceThatALeaderHasAQuorumAndThenNoMore() throws Exception {
        poll(cluster.withoutQuorum());
        assertThat(tries).hasValue(0);

        poll(cluster.withQuorum().answering("http://b:2379", 2, 1, 90));
        assertThat(tries)
                .as("one through the leader and one through the follower")
                .hasValue(2);

        poll(cluster);
        assertThat(tries).hasValue(2);
    }

    private void poll(FakeCluster seen) throws InterruptedException {
        var counting = (EtcdClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {EtcdClient.class}, (_, call, arguments) -> {
                    tries.incrementAndGet();
                    return call.invoke(seen, arguments);
                });
        writes.addTo(ClusterProbe.probe(seen, Duration.ofMillis(1_500)), counting);
    }
}

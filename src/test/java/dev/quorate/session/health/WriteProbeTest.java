package dev.quorate.session.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.FakeCluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteProbeTest {

    private final FakeCluster cluster = new FakeCluster("http://a:2379")
            .member(1, "a", "http://a:2379")
            .member(2, "b", "http://b:2379")
            .member(3, "c", "http://c:2379");

    @Test
    void reportsNoQuorumIfTheLeaderStepsDownDuringTheWrite() throws Exception {
        lead(1);
        EtcdClient client = proxy((_, call, arguments) -> {
            Object result = call.invoke(cluster, arguments);
            return call.getName().equals("at") ? losingTheLeaderOnWrite(result) : result;
        });

        ProbeResult result = ClusterProbe.forDiagnosis(client, EtcdSettings.Timeouts.DEFAULT);

        assertThat(result)
                .isInstanceOfSatisfying(
                        ClusterState.class, state -> assertThat(state.quorum()).isFalse());
    }

    @ParameterizedTest
    @CsvSource({"10, 1", "4, 3"})
    void asksSilentMembersAgainOnlyIfCommitsAreSlow(int fastCommits, int healthy) throws Exception {
        cluster.answering("http://a:2379", 1, 1, 90);
        EtcdClient client = proxy((_, call, arguments) -> {
            if (!call.getName().equals("metrics")) {
                return call.invoke(cluster, arguments);
            }
            lead(1);
            return """
    etcd_disk_backend_commit_duration_seconds_bucket{le="1.024"} %d
    etcd_disk_backend_commit_duration_seconds_bucket{le="+Inf"} 10
    """.formatted(fastCommits);
        });

        var state = (ClusterState) ClusterProbe.forDiagnosis(client, EtcdSettings.Timeouts.DEFAULT);

        assertThat(state.votes().healthy()).isEqualTo(healthy);
    }

    private EtcdClient losingTheLeaderOnWrite(Object member) {
        return proxy((_, call, arguments) -> {
            if (call.getName().equals("maintenance")) {
                lead(0);
                throw OperatorException.of(ExitCode.ERROR, "etcdserver: no leader");
            }
            return call.invoke(member, arguments);
        });
    }

    private void lead(long leader) {
        cluster.answering("http://a:2379", 1, leader, 90)
                .answering("http://b:2379", 2, leader, 90)
                .answering("http://c:2379", 3, leader, 90);
    }

    private EtcdClient proxy(InvocationHandler handler) {
        return (EtcdClient)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {EtcdClient.class}, handler);
    }
}

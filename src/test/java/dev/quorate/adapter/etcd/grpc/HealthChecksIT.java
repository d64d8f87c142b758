package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.PagePorts;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.adapter.etcd.Readiness;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.etcd.grpc.proto.AlarmRequest;
import dev.quorate.adapter.etcd.grpc.proto.AlarmType;
import dev.quorate.adapter.etcd.grpc.proto.MaintenanceGrpc;
import dev.quorate.adapter.etcd.grpc.proto.StatusRequest;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What members find wrong with themselves. */
final class HealthChecksIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Test
    void tellWhichOneFailedAndWhetherItIsAlone() {
        try (EtcdCluster etcd =
                        EtcdCluster.of(EtcdBinaries.V3_7).members(3).mutualTls().start();
                EtcdClient client = new GrpcClients().connect(etcd.settings())) {
            Endpoint last = etcd.endpoints().getLast();
            raiseCorrupt(etcd.settings().withEndpoints(List.of(last)));
            assertThat(client.readiness(last, TIMEOUT).problem()).contains("data corruption: alarm activated: CORRUPT");

            etcd.server(0).kill();
            etcd.server(1).kill();

            Waits.await("the member is alone")
                    .untilAsserted(
                            () -> assertThat(client.readiness(last, Duration.ofSeconds(1))
                                            .problem())
                                    .contains(
                                            "the member can read its local data, but a linearizable read did not finish within 1s"));
            etcd.server(2).freeze();
            assertThat(client.readiness(last, Duration.ofSeconds(1)).problem())
                    .hasValueSatisfying(why -> assertThat(why)
                            .startsWith("even a read of the member's local data did not finish within 1s"));
            assertThat(client.readiness(etcd.endpoints().getFirst(), TIMEOUT)).isEqualTo(Readiness.UNKNOWN);
        }
    }

    /** The read of the check waits for the dead leader, and the election ends it. */
    @Test
    void doNotBlameAMemberForAnElection() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(3).start();
                EtcdClient client = new GrpcClients().connect(etcd.settings())) {
            int leader = etcd.leader();
            etcd.server(leader).kill();

            assertThat(client.readiness(etcd.endpoints().get((leader + 1) % 3), Duration.ofSeconds(30))
                            .problem())
                    .isEmpty();
        }
    }

    @Test
    void doNotComplainThatALearnerLearns() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_7)
                        .with("--strict-reconfig-check=false")
                        .start();
                EtcdClient client = new GrpcClients().connect(etcd.settings())) {
            EtcdServer learner = etcd.joining("learner");
            client.membership().add(PeerUrls.parse(learner.peerUrl()), true);
            learner.start();
            Endpoint endpoint = new Endpoint("http://" + learner.authority());

            Optional<String> complaint = client.readiness(endpoint, TIMEOUT).problem();

            assertThat(complaint.orElse("")).doesNotContain("learner");
        }
    }

    /** At the one endpoint of {@code settings}. No command does that. */
    private static void raiseCorrupt(EtcdSettings settings) {
        try (Channels channels = new Channels(settings, Tunnels.NONE, PagePorts.NONE)) {
            Calls calls = new Calls(
                    settings.endpoints(),
                    channels,
                    new TokenAuthentication(Optional.empty(), () -> false),
                    settings,
                    EndpointChoice.ANY);
            long member = calls.call(CallFailures.STATUS, StatusRequest.getDefaultInstance())
                    .getHeader()
                    .getMemberId();
            calls.call(
                    Rpc.write(MaintenanceGrpc.getAlarmMethod()),
                    AlarmRequest.newBuilder()
                            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                            .setMemberID(member)
                            .setAlarm(AlarmType.CORRUPT)
                            .build());
        }
    }
}

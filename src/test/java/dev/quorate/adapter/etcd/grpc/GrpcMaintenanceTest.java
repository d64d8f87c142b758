package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.grpc.proto.AlarmRequest;
import dev.quorate.adapter.etcd.grpc.proto.AlarmResponse;
import dev.quorate.adapter.etcd.grpc.proto.MaintenanceGrpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GrpcMaintenanceTest {

    /** etcd sends even the listing of alarms through its log, where it would wait for a leader. */
    @Test
    void wantsToBeRefusedAtOnceWhenAlarmsAreListedWithoutALeader() throws Exception {
        var headers = new SeenHeaders();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new NoAlarms())
                .intercept(headers)
                .build()
                .start();
        EtcdSettings settings = new EtcdSettings(
                List.of(new Endpoint("127.0.0.1:" + server.getPort())),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                new EtcdSettings.Timeouts(Duration.ofMinutes(1), Duration.ofMinutes(1)),
                EtcdSettings.KeepAlive.DEFAULT);
        try (EtcdClient client = new GrpcClients().connect(settings)) {
            assertThat(client.maintenance().alarms().alarms()).isEmpty();
        } finally {
            server.shutdownNow();
        }

        assertThat(headers.seen)
                .singleElement()
                .satisfies(sent -> assertThat(sent.get(Calls.HAS_LEADER)).isEqualTo("true"));
    }

    private static final class NoAlarms extends MaintenanceGrpc.MaintenanceImplBase {

        @Override
        public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> answer) {
            answer.onNext(AlarmResponse.getDefaultInstance());
            answer.onCompleted();
        }
    }

    private static final class SeenHeaders implements ServerInterceptor {

        private final Queue<Metadata> seen = new ConcurrentLinkedQueue<>();

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            seen.add(headers);
            return next.startCall(call, headers);
        }
    }
}

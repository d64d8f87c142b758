package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.KeepAlive;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.EtcdSettings.Tls;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Watches.Watch;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What Ctrl-C does to a call under way, as its server sees it: a console interrupts the thread of the line. */
@Timeout(60)
class CancelledCallTest {

    /** So that nothing but the interrupt ends a call. */
    private static final Timeouts LONG = new Timeouts(Duration.ofMinutes(1), Duration.ofMinutes(1));

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private Server server;
    private EtcdClient client;

    @BeforeEach
    void connect() throws Exception {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new SilentKeys())
                .addService(new SilentWatches())
                .build()
                .start();
        Endpoint endpoint = new Endpoint("127.0.0.1:" + server.getPort());
        client = new GrpcClients()
                .connect(new EtcdSettings(List.of(endpoint), Tls.NONE, Optional.empty(), LONG, KeepAlive.DEFAULT));
    }

    @AfterEach
    void close() {
        client.close();
        server.shutdownNow();
    }

    @Test
    void theServerSeesTheEndOfARange() throws Exception {
        interrupt(() -> client.keys().range(dev.quorate.adapter.etcd.RangeRequest.of(KeyRange.single(Bytes.of("a")))));

        assertThat(cancelled.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void theServerSeesTheEndOfAWatch() throws Exception {
        interrupt(() -> {
            var everything = new dev.quorate.adapter.etcd.WatchRequest(KeyRange.single(Bytes.of("a")), 0, false, false);
            try (Watch watch = client.watches().open(everything, answer -> {})) {
                watch.await();
            }
        });

        assertThat(cancelled.await(10, TimeUnit.SECONDS)).isTrue();
    }

    private interface Line {
        void run() throws InterruptedException;
    }

    private void interrupt(Line line) throws InterruptedException {
        Thread thread = Thread.ofPlatform().start(() -> {
            try {
                line.run();
            } catch (InterruptedException | RuntimeException ended) {
                // as the line does
            }
        });
        assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(cancelled.getCount()).isOne();
        thread.interrupt();
    }

    private final class SilentKeys extends KVGrpc.KVImplBase {

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answer) {
            ((ServerCallStreamObserver<RangeResponse>) answer).setOnCancelHandler(cancelled::countDown);
            begun.countDown();
        }
    }

    private final class SilentWatches extends WatchGrpc.WatchImplBase {

        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> answer) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    if (request.hasCreateRequest()) {
                        answer.onNext(
                                WatchResponse.newBuilder().setCreated(true).build());
                        begun.countDown();
                    } else if (request.hasCancelRequest()) {
                        cancelled.countDown();
                    }
                }

                @Override
                public void onError(Throwable ended) {
                    cancelled.countDown();
                }

                @Override
                public void onCompleted() {
                    cancelled.countDown();
                }
            };
        }
    }
}

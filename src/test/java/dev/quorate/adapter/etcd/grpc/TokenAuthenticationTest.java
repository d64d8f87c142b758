package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TokenAuthenticationTest {

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final SilentAtFirst logins = new SilentAtFirst();
    private final TokenAuthentication authentication =
            new TokenAuthentication(Optional.of(new Credentials("root", "pw")), () -> false);
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void connect() throws Exception {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        server = NettyServerBuilder.forAddress(address)
                .addService(logins)
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    @Test
    void aMemberThatDoesNotAnswerItsLoginDelaysNoCallToAnother() throws Exception {
        Thread paused = Thread.ofPlatform().start(() -> {
            try {
                token("paused:2379", 50);
            } catch (CallFailedException | InterruptedException ended) {
                // as expected of a member that does not answer
            }
        });
        assertThat(logins.first.await(30, TimeUnit.SECONDS)).isTrue();

        assertThat(token("alive:2379", 30)).isEqualTo("token 2");
        assertThat(token("third:2379", 30)).isEqualTo("token 2");

        paused.interrupt();
        paused.join();
        assertThat(logins.count).hasValue(2);
    }

    private String token(String endpoint, int seconds) throws CallFailedException, InterruptedException {
        Metadata headers = new Metadata();
        authentication.authenticate(
                headers, new ReadyChannel(new Endpoint(endpoint), channel), Deadline.after(seconds, TimeUnit.SECONDS));
        return headers.get(TOKEN);
    }

    /** Answers every login but the first. */
    private static final class SilentAtFirst extends AuthGrpc.AuthImplBase {

        private final CountDownLatch first = new CountDownLatch(1);
        private final AtomicInteger count = new AtomicInteger();

        @Override
        public void authenticate(AuthenticateRequest request, StreamObserver<AuthenticateResponse> answer) {
            int login = count.incrementAndGet();
            if (login == 1) {
                first.countDown();
                return;
            }
            answer.onNext(
                    AuthenticateResponse.newBuilder().setToken("token " + login).build());
            answer.onCompleted();
        }
    }
}

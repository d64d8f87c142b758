package dev.quorate.cluster.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.TunnelFallback;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.etcd.grpc.proto.ClusterGrpc;
import dev.quorate.adapter.etcd.grpc.proto.MemberEntry;
import dev.quorate.adapter.etcd.grpc.proto.MemberListRequest;
import dev.quorate.adapter.etcd.grpc.proto.MemberListResponse;
import dev.quorate.adapter.remote.ssh.ForwardedConnection;
import dev.quorate.adapter.remote.ssh.HostPorts;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.CommandScope;
import dev.quorate.session.Session;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.TunnelMode;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The ports of the members refuse this machine, as behind a firewall that rejects connections. */
@Timeout(60)
class HostTunnelsTest {

    @TempDir
    private Path home;

    private final int port = TestPorts.next("127.0.0.2");
    private final Endpoint first = new Endpoint("https://127.0.0.2:" + port);
    private final Endpoint second = new Endpoint("https://127.0.0.3:" + port);
    private final FakePorts host = new FakePorts();
    private final List<HostTunnels> programs = new ArrayList<>();

    private static final class FakePorts implements HostPorts {
        final AtomicInteger logins = new AtomicInteger();
        final List<String> targets = new CopyOnWriteArrayList<>();
        volatile boolean admits = true;
        volatile boolean listens = true;
        volatile boolean mayAsk;
        volatile int serverPort;
        volatile Optional<InetSocketAddress> sshd = Optional.empty();

        @Override
        public boolean isLoggedIn() {
            return admits && logins.get() > 0;
        }

        @Override
        public Optional<InetSocketAddress> sshd() {
            return sshd;
        }

        @Override
        public void logIn() {
            mayAsk = CommandScope.allowsQuestion();
            logins.incrementAndGet();
            if (!admits) {
                throw OperatorException.of(ExitCode.BAD_CONNECTION, "the key was refused");
            }
        }

        @Override
        public ForwardedConnection open(String address, int number) throws IOException {
            targets.add(address);
            if (!listens) {
                throw new ConnectException("Connection refused");
            }
            if (serverPort > 0) {
                var socket = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                return new ForwardedConnection(socket.getInputStream(), socket.getOutputStream(), socket);
            }
            return new ForwardedConnection(InputStream.nullInputStream(), OutputStream.nullOutputStream(), () -> {});
        }
    }

    @BeforeEach
    void describe() throws IOException {
        describe("names: [one.invalid]");
    }

    private void describe(String ofFirst) throws IOException {
        AtomicFile.write(home.resolve("clusters/prod/cluster.yaml"), """
                name: prod
                token: tunnel-test
                configuration: {ports: {client: %d}}
                members:
                  - {name: etcd1, address: 127.0.0.2, %s}
                  - {name: etcd2, address: 127.0.0.3}
                """.formatted(port, ofFirst));
    }

    @AfterEach
    void close() {
        programs.forEach(HostTunnels::close);
    }

    @Test
    void aHostBehindAnAliasIsTriedWhereSshConnects() throws Exception {
        describe("host: alias.invalid");
        var routes = client(TunnelMode.AUTO).fallback();

        try (var sshd = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            host.sshd = Optional.of(InetSocketAddress.createUnresolved("127.0.0.1", sshd.getLocalPort()));
            assertThat(routes.mayLogIn(first, Duration.ofSeconds(10))).isTrue();
        }
        host.sshd = Optional.of(InetSocketAddress.createUnresolved("127.0.0.2", port));
        assertThat(routes.mayLogIn(first, Duration.ofSeconds(10))).isFalse();
    }

    @Test
    void theFirstCallFindsItsWayThroughTheHost() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new ClusterGrpc.ClusterImplBase() {
                    @Override
                    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> answer) {
                        answer.onNext(MemberListResponse.newBuilder()
                                .addMembers(MemberEntry.newBuilder().setID(1))
                                .build());
                        answer.onCompleted();
                    }
                })
                .build()
                .start();
        host.serverPort = server.getPort();
        EtcdSettings plain = settings().withEndpoints(List.of(new Endpoint(first.authority())));

        try (EtcdClient client =
                new GrpcClients().through(client(TunnelMode.AUTO)).connect(plain)) {
            assertThat(client.membership().list(false).members()).hasSize(1);
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void remembersATunnelOnlyForItsClusterAndSaysSoOnce() throws Exception {
        List<String> notes = new ArrayList<>();
        assertThat(afterFailure(client(TunnelMode.AUTO), first)).isPresent();

        for (int commands = 0; commands < 2; commands++) {
            try (var _ = command(notes)) {
                client(TunnelMode.AUTO).fallback().logIn(List.of(first));
            }
        }

        assertThat(notes).singleElement().asString().contains("prod through SSH");
        assertThat(client(TunnelMode.AUTO).to(first).orElseThrow().serverName(first))
                .isEqualTo("127.0.0.2");
        assertThat(client(TunnelMode.NEVER).to(first)).isEmpty();
        assertThat(client(TunnelMode.ALWAYS, Optional.of("other")).to(first)).isEmpty();
        assertThat(client(TunnelMode.ALWAYS, Optional.empty()).to(first)).isEmpty();
    }

    @Test
    void forgetsATunnelWhenThePortOpens() throws Exception {
        assertThat(afterFailure(client(TunnelMode.AUTO), first)).isPresent();

        try (var _ = listening()) {
            client(TunnelMode.AUTO).fallback().logIn(List.of(first));

            Waits.await("the direct route")
                    .until(() -> client(TunnelMode.AUTO).to(first).isEmpty());
        }
    }

    @Test
    void aStoppedMemberGetsNoTunnelAndIsNoObstacle() throws Exception {
        host.listens = false;

        assertThat(afterFailure(client(TunnelMode.AUTO), first)).isEmpty();
        assertThat(client(TunnelMode.ALWAYS).fallback().obstacleTo(first)).isEmpty();
        assertThat(host.targets).hasSize(2);
    }

    @Test
    void logsInBesideADirectConnectionOnlyForAMemberThatIsAlive() throws Exception {
        Tunnels client = client(TunnelMode.AUTO);
        client.fallback().connected(second);

        assertThat(afterFailure(client, first)).isEmpty();
        assertThat(host.logins).hasValue(0);
        assertThat(client.fallback().search(List.of(first))).isTrue();
        assertThat(client.to(second)).isEmpty();
    }

    @Test
    void onlyACommandRepeatsAFailedLoginAtOnceAndMayAsk() throws Exception {
        host.admits = false;
        TunnelFallback client = client(TunnelMode.ALWAYS).fallback();

        client.logIn(List.of(first));
        assertThat(client.obstacleTo(first).orElseThrow().what()).endsWith("the key was refused");
        assertThat(host.logins).hasValue(1);
        assertThat(host.mayAsk).isFalse();

        try (var _ = command(new ArrayList<>())) {
            client.logIn(List.of(first));
        }
        assertThat(host.mayAsk).isTrue();
    }

    @Test
    void aNameOfTheHostsNeedsNoLoginIfTheAddressIsReached() throws Exception {
        Endpoint named = new Endpoint("https://one.invalid:" + port);
        try (var _ = listening()) {
            Tunnels.Tunnel tunnel = afterFailure(client(TunnelMode.AUTO), named).orElseThrow();

            assertThat(tunnel.problem()).isEmpty();
            assertThat(tunnel.serverName(named)).isEqualTo("one.invalid");
            assertThat(host.logins).hasValue(0);
        }
    }

    @Test
    void reachesAMemberThatListensOnlyOnLoopback() throws Exception {
        describe(
                "options: {listen-client-urls: 'https://127.0.0.1:%1$d', advertise-client-urls: 'https://localhost:%1$d'}"
                        .formatted(port));

        assertThat(afterFailure(client(TunnelMode.AUTO), first).orElseThrow().serverName(first))
                .isEqualTo("localhost");
        assertThat(host.targets).containsOnly("127.0.0.1");
    }

    @Test
    void knowsThatEtcdListensOnLoopbackByDefault() throws Exception {
        describe("unset-options: [listen-client-urls, advertise-client-urls]");
        ClusterSpec cluster = ClusterFile.load(home.resolve("clusters/prod/cluster.yaml"));
        var member = new HostedMember(cluster, cluster.members().getFirst());

        assertThat(member.target(new Endpoint(member.address() + ":2379"))).isEqualTo("localhost");
    }

    @Test
    void doesNotHideThatAChangeHasClosedAPort() throws Exception {
        Tunnels client = client(TunnelMode.AUTO);
        host.logIn();
        try (var _ = command(new ArrayList<>())) {
            programs.getLast().following(_ -> null).open(ClusterFile.load(home.resolve("clusters/prod/cluster.yaml")));
            client.fallback().connected(first);

            assertThat(client.fallback().search(List.of(first))).isFalse();
        }
        assertThat(client.fallback().search(List.of(first))).isTrue();
    }

    @Test
    void aBlockedPublicAddressNeedsNoLoginIfTheOwnOneIsReached() throws Exception {
        describe("public: [127.0.0.4]");
        Tunnels client = client(TunnelMode.AUTO);
        try (var _ = listening()) {
            assertThat(client.fallback().search(List.of(new Endpoint("https://127.0.0.4:" + port))))
                    .isTrue();

            assertThat(client.to(first)).isEmpty();
            assertThat(host.logins).hasValue(0);
        }
    }

    private ServerSocket listening() throws IOException {
        return new ServerSocket(port, 0, InetAddress.ofLiteral(first.host()));
    }

    private static Optional<Tunnels.Tunnel> afterFailure(Tunnels client, Endpoint endpoint)
            throws InterruptedException {
        client.fallback().failed(List.of(endpoint));
        client.fallback().awaitRoute(List.of(endpoint));
        return client.to(endpoint);
    }

    private CommandScope command(List<String> notes) {
        return CommandScope.open(new Session(Optional.of("prod"), settings(), Session.Options.DEFAULT), notes::add);
    }

    private Tunnels client(TunnelMode mode) {
        return client(mode, Optional.of("prod"));
    }

    /** The routes of a client in a new run of the program. */
    private Tunnels client(TunnelMode mode, Optional<String> cluster) {
        programs.add(new HostTunnels(() -> new StateDirectory(home), _ -> host, () -> mode, Tunnels.NONE));
        return programs.getLast().prepare(settings().withCluster(cluster)).tunnels();
    }

    private EtcdSettings settings() {
        return new EtcdSettings(
                List.of(first, second),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
    }
}

package dev.quorate.cluster.statefulset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.base.failure.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatefulSetTunnelsTest {

    private static final Endpoint FIRST = new Endpoint("https://etcd-0.peers:2379");
    private static final String POD = """
            {"metadata": {"ownerReferences": [{"uid": "u1"}]},
             "status": {"containerStatuses": [{"name": "server", "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}}""";

    private FakeKubectl api;
    private StatefulSetTunnels tunnels;
    private EtcdSettings settings;
    private ServerSocket pod;

    @BeforeEach
    void install(@TempDir Path directory) throws Exception {
        pod = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        pod.setSoTimeout(60_000);
        api = new FakeKubectl(directory)
                .withStatefulSet(FakeKubectl.GUIDE)
                .withSecret("client-tls", "ca.crt", "tls.crt", "tls.key")
                .withSecret("root", "password")
                .with("pod-etcd-0", POD)
                .with(
                        "forward-etcd-0",
                        "echo $$ >pid; echo 'Forwarding from 127.0.0.1:%d -> 2379'; exec sleep 300"
                                .formatted(pod.getLocalPort()));
        tunnels = new StatefulSetTunnels(Tunnels.NONE, _ -> api.kubectl());
        settings = new EtcdSettings(
                        List.of(FIRST),
                        EtcdSettings.Tls.NONE,
                        Optional.empty(),
                        EtcdSettings.Timeouts.DEFAULT,
                        EtcdSettings.KeepAlive.DEFAULT)
                .withRoute(Optional.of(api.find().spec().route()));
    }

    @AfterEach
    void close() throws IOException {
        tunnels.close();
        pod.close();
    }

    @Test
    void takesTheLoginFromTheSecretsAndSaysSo() {
        Tunnels.Prepared prepared = tunnels.prepare(settings);

        assertThat(prepared.settings().credentials()).contains(new EtcdSettings.Credentials("root", "password"));
        assertThat(prepared.settings().tls().key().map(prepared.tunnels().files()::get))
                .contains("tls.key");
        assertThat(tunnels.secretsNote(settings.route().orElseThrow()).orElseThrow())
                .startsWith("read the Secrets client-tls, root in");
    }

    @Test
    void readsNoSecretThatTheOperatorHasReplaced() throws IOException {
        Optional<Path> own = Optional.of(Path.of("own.pem"));
        EtcdSettings given = settings.withTls(new EtcdSettings.Tls(own, own, own, false))
                .withCredentials(new EtcdSettings.Credentials("ann", "pw"));

        assertThat(tunnels.prepare(given).settings()).isEqualTo(given);
        assertThat(api.calls()).noneMatch(call -> call.contains("secret"));
    }

    @Test
    void sendsNoSecretToTheEndpointsOfAnotherCluster() {
        EtcdSettings other = settings.withEndpoints(List.of(new Endpoint("https://etcd-0.example.com:2379")));

        assertThat(tunnels.prepare(other)).isEqualTo(new Tunnels.Prepared(other, Tunnels.NONE));
    }

    @Test
    void forwardsAServiceToAPodButNoOtherAddressOfTheMemberList() {
        assertThat(tunnel(new Endpoint("https://all:2379")).problem()).isEmpty();
        assertThat(tunnel(new Endpoint("https://127.0.0.1:2379"))
                        .problem()
                        .map(Failure::what)
                        .orElseThrow())
                .contains("not forwarded");
    }

    @Test
    void aConnectionThatFindsTheOldPodGoneReachesTheNewOne() throws Exception {
        Tunnels.Tunnel tunnel = tunnel(FIRST);
        long start = System.nanoTime();
        ProcessHandle old = forward();

        try (Socket client =
                new Socket(tunnel.entrance().getAddress(), tunnel.entrance().getPort())) {
            client.getOutputStream().write(7);
            try (Socket stale = pod.accept()) {
                assertThat(stale.getInputStream().read()).isEqualTo(7);
                old.destroy();
            }
            try (Socket fresh = pod.accept()) {
                fresh.getOutputStream().write(fresh.getInputStream().read() + 1);
                assertThat(client.getInputStream().read()).isEqualTo(8);
            }
        }

        assertThat(tunnels.prepare(settings).tunnels().openedAfter(start)).isTrue();
    }

    @Test
    void doesNotForwardToAPodOfAnotherKubernetes() throws IOException {
        api.with("pod-etcd-0", POD.replace("u1", "u2"));

        assertThat(tunnel(FIRST).problem().map(Failure::what).orElseThrow()).contains("is not the one that was saved");
        assertThat(api.calls()).noneMatch(call -> call.contains("port-forward"));
    }

    /** Every member would seem to be down. */
    @Test
    void aForwardThatIsNotPermittedIsAnErrorAndSaysNothingAboutTheMember() {
        api.with(
                "forward-etcd-0",
                "echo 'error: error upgrading connection: pods \"etcd-0\" is forbidden: no pods/portforward' >&2; exit 1");

        assertThatThrownBy(() -> tunnels.prepare(settings))
                .hasMessageContaining("cannot forward port 2379 of the pod etcd-0");
    }

    @Test
    void endsKubectl() throws Exception {
        tunnels.prepare(settings);
        ProcessHandle forward = forward();

        tunnels.close();

        assertThat(forward.onExit()).succeedsWithin(Duration.ofSeconds(30));
    }

    private Tunnels.Tunnel tunnel(Endpoint endpoint) {
        return tunnels.prepare(settings).tunnels().to(endpoint).orElseThrow();
    }

    private ProcessHandle forward() throws IOException {
        return ProcessHandle.of(Long.parseLong(
                        Files.readString(api.directory().resolve("pid")).strip()))
                .orElseThrow();
    }
}

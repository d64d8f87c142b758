package dev.quorate.releases;

import static dev.quorate.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.feature.practice.sandbox.SandboxProcesses;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.MemberIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The sandbox of a release still starts with its data. */
@Timeout(300)
class StoredSandboxIT {

    private static final List<String> MEMBERS = List.of("etcd1", "etcd2", "etcd3");
    private static final Path ETCD = EtcdBinaries.etcd(EtcdBinaries.V3_5);

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        SandboxProcesses.endAllBelow(sandbox());
    }

    @ParameterizedTest
    @EnumSource
    void startsAndAnswersAsBefore(Release release) throws IOException {
        restore(release);

        for (String member : List.of("etcd2", "etcd1", "etcd3")) {
            program().commandSucceeds("sandbox start " + member);
        }
        awaitHealthy(await("three healthy members"));

        assertThat(program().commandSucceeds("get greeting").output()).isEqualTo("greeting\nhello\n");

        program().commandSucceeds("sandbox kill etcd2");
        program().commandSucceeds("sandbox up");
        assertThat(program().commandSucceeds("get greeting").output()).isEqualTo("greeting\nhello\n");
    }

    /** Adds what cannot be stored: free ports, certificates, programs, and the data that etcd writes with the stored configuration. */
    private void restore(Release release) throws IOException {
        String client = Integer.toString(TestPorts.next("127.0.0.1"));
        String peer = Integer.toString(TestPorts.next("127.0.0.1"));
        UnaryOperator<String> newIds = idsFor(release, peer);
        release.copyHome(
                home,
                text -> newIds.apply(text)
                        .replace("# ports: {client", "ports: {client")
                        .replaceAll("\\b2379\\b", client)
                        .replaceAll("\\b2380\\b", peer)
                        .replace("/srv/cache/etcd/3.5.30/etcd", ETCD.toString()));
        program().commandSucceeds("pki init --directory " + sandbox().resolve("pki"));
        program()
                .commandSucceeds("pki issue --directory %s --mode per-member --client client"
                                .formatted(sandbox().resolve("pki"))
                        + " --member etcd1=127.0.0.1 --member etcd2=127.0.0.2 --member etcd3=127.0.0.3");
        List<LoggedProcess> members = new ArrayList<>();
        for (String member : MEMBERS) {
            members.add(start(release, member));
        }
        awaitHealthy(LoggedProcess.await("three healthy members", members));
        program().commandSucceeds("put greeting hello");
        stop();
    }

    /** etcd derives the IDs of the members and of the cluster from the peer URLs, so the stored IDs change with the port. */
    private static UnaryOperator<String> idsFor(Release release, String peerPort) throws IOException {
        String token = release.lines("home/clusters/sandbox/members/etcd1/" + configurationFile(release)).stream()
                .filter(line -> line.startsWith("initial-cluster-token: "))
                .map(line -> line.substring(line.indexOf(' ') + 1).replace("\"", ""))
                .findFirst()
                .orElseThrow();
        List<String> stored = MemberIds.withClusterId(peerUrls("2380"), token);
        List<String> now = MemberIds.withClusterId(peerUrls(peerPort), token);
        Pattern anyStored = Pattern.compile(String.join("|", stored));
        return text -> anyStored.matcher(text).replaceAll(id -> now.get(stored.indexOf(id.group())));
    }

    private static List<String> peerUrls(String port) {
        return Stream.of(1, 2, 3)
                .map(number -> "https://127.0.0." + number + ":" + port)
                .toList();
    }

    private static String configurationFile(Release release) {
        return release == Release.FIRST ? "etcd.yaml" : "etc/etcd/etcd.conf.yml";
    }

    private LoggedProcess start(Release release, String member) throws IOException {
        Path root = sandbox().resolve("members").resolve(member);
        Path configuration = root.resolve(configurationFile(release));
        Path pki = Files.createDirectory(configuration.resolveSibling("pki"));
        for (String file : List.of("ca.crt", "server.crt", "server.key", "peer.crt", "peer.key")) {
            String issued = file.startsWith("ca") ? file : member + "-" + file;
            Files.copy(sandbox().resolve("pki").resolve(issued), pki.resolve(file));
        }
        if (release != Release.FIRST) {
            Path programs = Files.createDirectories(root.resolve("usr/local/bin"));
            for (String program : List.of("etcd", "etcdctl", "etcdutl")) {
                Files.copy(ETCD.resolveSibling(program), programs.resolve(program));
            }
        }
        // A release may have changed the state to "existing" once the cluster had formed.
        Path firstStart = Files.writeString(
                root.resolve("first-start.yaml"),
                Files.readString(configuration)
                        .replace("initial-cluster-state: existing", "initial-cluster-state: new"));
        return LoggedProcess.start(
                new ProcessBuilder(ETCD.toString(), "--config-file", firstStart.toString()), root.resolve("log"));
    }

    private void awaitHealthy(ConditionFactory wait) {
        wait.until(() -> program().run("endpoint", "health").status() == 0);
    }

    private Path sandbox() {
        return home.resolve("clusters/sandbox");
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}

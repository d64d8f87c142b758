package dev.quorate.change.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.TlsSwitchRecord;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that cannot succeed on the only member of a cluster, so that no etcd is left to help with the way back. */
class FailedChangeIT {

    private static final String UP = "cluster up lab --yes --allow-outage";
    private static final String PLAIN = "tls: {clients: none, peers: none}";

    @TempDir
    private Path home;

    private LocalCluster cluster;
    private String address;

    @BeforeEach
    void build() throws IOException {
        cluster = LocalCluster.of(home, 1);
        address = cluster.known().member("etcd1").address();
        describe(PLAIN);
        console().commandSucceeds(UP);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void theMemberIsStartedWithItsPreviousFiles() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getByName(address))) {
            describe("%s, ports: {client: 2479, metrics: %d}".formatted(PLAIN, taken.getLocalPort()));

            assertThat(console().commandFails(UP).errorText())
                    .contains("put back the previous", "is serving again")
                    .doesNotContain("could not be put back");
        }

        console().commandSucceeds("get key --endpoints http://%s:2379".formatted(address));
    }

    @Test
    void aSwitchToTlsCanBeCancelledInAPhaseThatNoMemberHasReached() throws IOException {
        describe("tls: {clients: none, peers: mutual}");
        Program.Result paused = console()
                .noting(note -> {
                    if (note.matches(".*restart with peer certificate on etcd1: done.*")) {
                        console().commandSucceeds("cluster pause lab");
                    }
                })
                .commandFails(UP + " --debug");
        assertThat(paused.errorText()).contains("Paused:").doesNotContain("Error:");
        assertThat(TlsSwitchRecord.read(cluster.known().clusterDirectory())
                        .value()
                        .orElseThrow()
                        .phase())
                .isEqualTo(TlsSwitch.Phase.PEERS);

        describe(PLAIN);
        console().commandSucceeds(UP);

        console().commandSucceeds("cluster drift lab");
        assertThat(console().commandSucceeds("status").text()).doesNotContain("not finished");
    }

    @Test
    void aMemberThatThisMachineCannotReachIsNotTakenForDown() throws Exception {
        Node node = cluster.layout("etcd1").node();
        String elsewhere = "http://%s:2479".formatted(address);
        describe(PLAIN, "listen-client-urls: '%s'".formatted(elsewhere));
        ClusterDirectory directory = cluster.known().clusterDirectory();
        Files.copy(directory.file(), directory.state(StateFile.APPLIED).path(), StandardCopyOption.REPLACE_EXISTING);
        node.services().stop(node.service());
        Path file = node.configuration().file();
        Files.writeString(file, Files.readString(file).replaceAll("(?m)^(listen-client-urls:).*", "$1 " + elsewhere));
        node.services().start(node.service());
        Waits.await("the other port")
                .until(() ->
                        console().runCommand("get key --endpoints " + elsewhere).status() == 0);
        String before = Files.readString(file);

        describe(PLAIN, "listen-client-urls: '%s', snapshot-count: 5000".formatted(elsewhere));

        assertThat(console().commandFails(UP).text()).contains("does not respond to this machine");
        assertThat(file).hasContent(before);
    }

    private void describe(String configuration) throws IOException {
        describe(configuration, "");
    }

    private void describe(String configuration, String memberOptions) throws IOException {
        Path file = cluster.known().clusterDirectory().file();
        Files.createDirectories(file.getParent());
        Files.writeString(file, """
                name: lab
                members: [{name: etcd1, address: %s, options: {%s}}]
                etcd: {version: %s, programs: [etcd]}
                service: {manager: process}
                configuration: {%s}
                """.formatted(address, memberOptions, EtcdBinaries.V3_5, configuration));
    }

    private Program console() {
        return new Program(home).findingEtcd();
    }
}

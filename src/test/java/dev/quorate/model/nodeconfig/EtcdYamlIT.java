package dev.quorate.model.nodeconfig;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our reading of a configuration file against etcd's own, option by option, of every version there is. */
@Timeout(240)
class EtcdYamlIT {

    private static final List<String> LINES = List.of(
            "initial-cluster-token: 767704",
            "initial-cluster-token: 0123",
            "initial-cluster-token: 3.10",
            "initial-cluster-token: 1_000",
            "initial-cluster-token: 0b11",
            "initial-cluster-token: 12:30",
            "initial-cluster-token: 2024-01-01",
            "initial-cluster-token: '7'",
            "initial-cluster-token: !!str 7",
            "initial-cluster-token: ~",
            "initial-cluster-token: a7",
            "initial-cluster-token: 1e400",
            "initial-cluster-token: ._5",
            "initial-cluster-token: 0X1F",
            "name: yes",
            "name: n",
            "name: 1e3",
            "name: 089",
            "name: [a]",
            "name: {a: b}",
            "Name: 7",
            "inital-cluster: 7",
            "cert-file: 7",
            "auto-tls: 7",
            "client-transport-security: {cert-file: 7}",
            "client-transport-security: {client-cert-auth: 'true'}",
            "client-transport-security: {client-cert-auth: on}",
            "client-transport-security: {auto-tls: 7}",
            "client-transport-security: {ca-file: 7}",
            "peer-transport-security: {allowed-cn: 7}",
            "peer-transport-security: {skip-client-san-verification: 7}",
            "client-transport-security: yes",
            "client-transport-security:",
            "grpc-keepalive-interval: 5s",
            "grpc-keepalive-interval: 5000000000",
            "pre-vote: 'true'",
            "pre-vote: yes",
            "heartbeat-interval: '100'",
            "heartbeat-interval: 1e2",
            "heartbeat-interval: 100.5",
            "heartbeat-interval: -1",
            "heartbeat-interval: 0x10",
            "heartbeat-interval: 18446744073709551616",
            "heartbeat-interval: 1e400",
            "quota-backend-bytes: -1",
            "quota-backend-bytes: 9223372036854775808",
            "quota-backend-bytes: 8G",
            "backend-batch-interval: -0x10",
            "socket-options: 7",
            "socket-options: {reuse-port: 7}",
            "socket-options: {reuse-port: true}",
            "data-dir: &a b\nname: *a",
            "data-dir: &a '7'\nname: *a",
            "name:\t7",
            "log-outputs: [[a]]",
            "log-outputs: stderr",
            "log-outputs: [1]",
            "log-outputs: [stderr]",
            "enable-v2: 7",
            "enable-grpc-gateway: 7",
            "max-learners: x",
            "experimental-initial-corrupt-check: 7",
            "compact-hash-check-time: 5s",
            "feature-gates: 7");

    /** What no JSON can be made of; etcd makes some of every file. */
    private static final List<String> NOT_CONVERTED =
            List.of("name: .inf", "name: -.Inf", "other: .nan", "log-outputs: [.NAN]");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.5.30", "3.6.16", "3.7.5"})
    void etcdRefusesWhatWeSayItRefuses(String version) throws Exception {
        EtcdBinaries.require(version);
        List<String> differences = new ArrayList<>();
        for (String line : LINES) {
            boolean refused = refusedByEtcd(version, line);
            if (refused != refusedByUs(version, line)) {
                differences.add(line + (refused ? " is refused" : " is taken"));
            }
        }

        assertThat(differences).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.23", "3.7.5"})
    void etcdMakesNothingOfNumbersWithoutEnd(String version) throws Exception {
        EtcdBinaries.require(version);
        for (String line : NOT_CONVERTED) {
            assertThat(complaint(version, line)).as(line).contains("unsupported value");
            assertThat(refusedByUs(version, line)).as(line).isTrue();
        }
    }

    private static boolean refusedByUs(String version, String line) {
        EtcdVersion etcd = EtcdVersion.parse(version).orElseThrow();
        return new ConfigurationReader(path -> Optional.empty(), Optional.of(etcd))
                .read("etcd.yml", line + "\n").faults().stream().anyMatch(fault -> fault.contains("will not start"));
    }

    /** A second option of the wrong kind is what etcd complains of where it takes the first. */
    private boolean refusedByEtcd(String version, String line) throws Exception {
        String complaint = complaint(version, line);
        assertThat(complaint).as(line).contains("cannot unmarshal");
        return !complaint.contains("wal-dir of type");
    }

    private String complaint(String version, String line) throws Exception {
        Path file = Files.writeString(directory.resolve("etcd.yml"), line + "\nwal-dir: {}\n");
        Path output = directory.resolve("output");
        Process etcd = new ProcessBuilder(EtcdBinaries.etcd(version).toString(), "--config-file", file.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(etcd.waitFor(20, TimeUnit.SECONDS))
                .as("etcd ends with %s", line)
                .isTrue();
        return Files.readString(output, StandardCharsets.UTF_8);
    }
}

package dev.quorate.change.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each command that can lock out a Patroni says so. Only its keys are needed for that. */
@Tag("long")
class PatroniVersionIT {

    private static final String OLD = "4.0.7 on pg1, which is too old";
    private static final String UPGRADE = "cluster upgrade " + EtcdBinaries.V3_6 + " --allow-outage --dry-run";

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        program().runCommand("cluster down lab --yes --user root:secret");
    }

    @Test
    void warnsWhileAnOldPatroniWouldBeLockedOut() throws Exception {
        EtcdBinaries.require(EtcdBinaries.V3_6);
        Files.writeString(Files.createDirectories(home.resolve("clusters/lab")).resolve("cluster.yaml"), """
                name: lab
                service: {manager: process}
                configuration: {listen: {loopback: false}, tls: {clients: server-only}, options: {bcrypt-cost: 4}}
                members: [{name: etcd1, address: %s1}]
                """.formatted(
                        TestPorts.network()));
        program().scriptSucceeds("""
                cluster up lab --yes; user add root:secret
                put /a/b/initialize 7000000001; put /a/b/config '{}'
                """);
        String lease = program().commandSucceeds("lease grant 600").output().split(" ", -1)[1];
        run("put /a/b/members/pg1 '{\"version\":\"4.0.7\"}' --lease " + lease);
        assertThat(run(UPGRADE))
                .as("without authentication")
                .contains("--approve")
                .doesNotContain("Patroni (");

        assertThat(run("auth enable")).contains(OLD);
        assertThat(run(UPGRADE)).contains(OLD);
        assertThat(run("doctor --no-hosts --period 1s")).contains(OLD);
        Path snapshot = home.resolve("old.db");
        run("snapshot save " + snapshot);
        run("put /a/b/initialize 7000000002");
        assertThat(run("recover restore %s lab --dry-run".formatted(snapshot)))
                .contains(OLD, "now 7000000002, restored 7000000001");
        assertThat(run("kv revert --last --dry-run")).contains("put /a/b/initialize 7000000002");

        run("del /a/b/members/pg1");
        assertThat(run(UPGRADE)).contains("The version of Patroni (/a/b/) is unknown");
        assertThat(run("doctor --no-hosts --period 1s")).contains("do not show its version");
        run("put /a/b/members/pg1 '{\"version\":\"4.0.8\"}'");
        assertThat(run(UPGRADE)).contains("--approve").doesNotContain("Patroni (");
    }

    private String run(String command) {
        return program().runScript(command + " --user root:secret").text();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}

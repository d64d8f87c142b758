package dev.quorate.change.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No interface has the addresses of etcd2 and etcd3, as behind NAT. The fourth machine stands for a retired one. */
@Tag("hosts")
@Tag("long")
class StaleSshHostIT {

    private static final Map<String, String> REFUSALS = new TreeMap<>(Map.of(
            "etcd1",
            "has the address of etcd1",
            "etcd2",
            "(has the data of|belongs to) etcd2",
            "etcd4",
            "does not run etcd"));

    @TempDir
    private Path home;

    private final TestHosts hosts = TestHosts.fresh(4);

    @Test
    void aMemberIsTouchedOnlyOnItsOwnMachine() throws IOException {
        build();
        Path snapshot = home.resolve("saved.db");
        console().commandSucceeds("snapshot save " + snapshot);
        String members = console().commandSucceeds("member list").output();

        for (var machine : REFUSALS.entrySet()) {
            pointAliasAt(machine.getKey());
            for (String command : List.of(
                    "member replace etcd3",
                    "cluster shrink etcd3",
                    "recover restore " + snapshot,
                    "cluster down --purge")) {
                assertThat(console().commandFails(command + " --yes").text())
                        .as(command)
                        .containsPattern(machine.getValue());
            }
            console().commandSucceeds("endpoint health");
        }

        assertThat(console().commandSucceeds("member list").output()).isEqualTo(members);
        assertThat(hosts.disk("etcd4").resolve("etc/etcd")).doesNotExist();

        pointAliasAt("etcd3");
        console().commandSucceeds("cluster shrink etcd3 --dry-run");
        hosts.run("etcd3", "sh", "-c", "systemctl stop etcd && rm -r /var/lib/etcd");
        console().commandSucceeds("member replace etcd3 --yes");
    }

    private void build() throws IOException {
        pointAliasAt("etcd3");
        Files.writeString(
                Files.createDirectories(home.resolve("quorate/clusters/prod")).resolve("cluster.yaml"), """
            name: prod
            members:
              - {name: etcd1, address: %s}
              - {name: etcd2, address: %s, host: etcd2}
              - {name: etcd3, address: %s, host: third}
            etcd: {version: %s, programs: [etcd]}
            configuration:
              data-directory: /var/lib/etcd
              tls: {clients: none, peers: none}
              listen: {clients: everywhere, peers: everywhere}
            """.formatted(
                        hosts.address("etcd1"), routedAddress("etcd2"), routedAddress("etcd3"), EtcdBinaries.V3_5));
        console().commandSucceeds("cluster up prod --yes");
    }

    private String routedAddress(String host) {
        String address = hosts.address(host).replaceFirst("\\d+$", "1$0");
        hosts.run(host, "ip", "route", "add", "local", address, "dev", "lo");
        return address;
    }

    private void pointAliasAt(String machine) throws IOException {
        Files.writeString(
                Files.createDirectories(home.resolve(".ssh")).resolve("config"),
                "Host third\n    HostName %s\n%s"
                        .formatted(hosts.address(machine), Files.readString(hosts.sshConfig())));
    }

    private Program console() {
        return HostedCluster.console(home);
    }
}

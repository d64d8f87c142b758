package dev.quorate.feature.rescue.recover;

import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.hosts.HostedCluster;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;

/** Test hosts with etcd's programs, on which a cluster is started from a {@link UnitVariant}. */
record UnitHosts(TestHosts hosts) {

    private static final String RESET = """
            systemctl stop etcd 2>/dev/null; systemctl reset-failed
            rm -rf /etc/systemd/system/etcd.service* /etc/etcd.* /var/lib/etcd* /var/lib/private/etcd* /var/lib/quorate* /var/lib/linked
            id keeper >/dev/null 2>&1 || useradd --system keeper
            install -d -o keeper -g keeper /var/lib/etcd /var/lib/etcd/logs /var/lib/etcd/logs/logs
            ln -s etcd /var/lib/linked
            """;

    static UnitHosts fresh(int count) throws IOException {
        TestHosts hosts = TestHosts.fresh(count);
        for (String host : hosts.names()) {
            for (Path program : List.of(
                    EtcdBinaries.etcd(EtcdBinaries.V3_6),
                    EtcdBinaries.etcdctl(EtcdBinaries.V3_6),
                    EtcdBinaries.etcdutl(EtcdBinaries.V3_6))) {
                Files.copy(
                        program,
                        hosts.disk(host).resolve("usr/local/bin").resolve(program.getFileName()),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return new UnitHosts(hosts);
    }

    /** Replaces the former cluster by one that has the key {@code kept}. */
    HostedCluster start(UnitVariant variant, Path home) throws IOException {
        return start(variant, home, hosts.names());
    }

    /** The same on the hosts of {@code members}. The other hosts are only reset. */
    HostedCluster start(UnitVariant variant, Path home, List<String> members) throws IOException {
        HostedCluster cluster = new HostedCluster(home, hosts, hosts.names().size());
        cluster.allowSsh();
        String peers = members.stream()
                .map(host -> host + "=http://" + hosts.address(host) + ":2380")
                .collect(Collectors.joining(","));
        hosts.names().forEach(this::reset);
        for (String host : members) {
            write(host, variant, peers);
            shell(host, "systemctl enable --now etcd");
        }
        members.forEach(host -> etcdctl(host, "put kept 1"));
        return cluster;
    }

    void reset(String host) {
        shell(host, RESET + "systemctl daemon-reload");
    }

    /** @param peers the value of {@code initial-cluster} */
    void write(String host, UnitVariant variant, String peers) {
        variant.files(new UnitVariant.Member(host, hosts.address(host), peers))
                .forEach((path, text) -> hosts.run(
                        host,
                        "sh",
                        "-c",
                        "mkdir -p \"${1%/*}\" && printf %s \"$2\" >\"$1\" && chmod 755 \"$1\"",
                        "sh",
                        path,
                        text));
        shell(host, "systemctl daemon-reload");
    }

    /** Waits until the member on {@code host} answers. */
    String etcdctl(String host, String words) {
        return Waits.await("etcdctl " + words)
                .ignoreException(IllegalStateException.class)
                .until(
                        () -> shell(
                                host,
                                "etcdctl --endpoints %s:2379 %s 2>/dev/null".formatted(hosts.address(host), words)),
                        _ -> true);
    }

    String shell(String host, String script) {
        return hosts.run(host, "sh", "-c", script);
    }

    void stop() {
        hosts.names().forEach(host -> shell(host, "systemctl stop etcd || true"));
    }
}

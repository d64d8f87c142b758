package dev.quorate.feature.rescue.snapshot.copies;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.GetOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Judges a snapshot without Quorate: etcd's own tool checks and restores it, and a real etcd serves it. */
final class RestoredEtcd {

    private RestoredEtcd() {}

    /** A cluster whose members all begin with {@code snapshot}. */
    static EtcdCluster.Builder of(String version, Path snapshot, String... flags) {
        return EtcdCluster.of(version)
                .before(cluster ->
                        cluster.servers().forEach(server -> restore(version, snapshot, cluster, server, flags)));
    }

    static void restore(String version, Path snapshot, EtcdCluster cluster, EtcdServer server, String... flags) {
        Path tool = version.equals(EtcdBinaries.V3_4) ? EtcdBinaries.etcdctl(version) : EtcdBinaries.etcdutl(version);
        String members = cluster.servers().stream()
                .map(each -> each.name() + "=" + each.peerUrl())
                .collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(List.of(tool.toString(), "snapshot", "restore", snapshot.toString()));
        command.addAll(List.of("--name=" + server.name(), "--data-dir=" + server.dataDirectory()));
        command.addAll(List.of("--initial-cluster=" + members, "--initial-advertise-peer-urls=" + server.peerUrl()));
        command.addAll(List.of(flags));
        Shell.run(cluster.directory(), command);
    }

    /** The flags that raise the revision; none for a release that cannot. */
    static String[] raising(String version) {
        return version.equals(EtcdBinaries.V3_4)
                ? new String[0]
                : new String[] {"--bump-revision=2000000000", "--mark-compacted"};
    }

    static void save(String version, EtcdCluster etcd, Path file) {
        Shell.run(
                etcd.directory(),
                List.of(
                        EtcdBinaries.etcdctl(version).toString(),
                        "--endpoints=" + etcd.server(0).authority(),
                        "--command-timeout=60s",
                        "snapshot",
                        "save",
                        file.toString()));
    }

    static Map<String, KeyValue> keys(String version, Path snapshot) throws IOException, InterruptedException {
        try (EtcdCluster etcd = of(version, snapshot).start()) {
            return keys(etcd);
        }
    }

    static Map<String, KeyValue> keys(EtcdCluster etcd) throws IOException, InterruptedException {
        try (var client = new IndependentClient(etcd.longTimeoutSettings())) {
            GetOption all = GetOption.builder().isPrefix(true).build();
            return client.call(jetcd -> jetcd.getKVClient().get(bytes("/"), all)).getKvs().stream()
                    .collect(Collectors.toMap(key -> key.getKey().toString(StandardCharsets.UTF_8), key -> key));
        }
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}

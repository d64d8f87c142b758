package dev.quorate.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.ReleaseMirror;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostRestoreToolsTest {

    private static final Path FREE = Path.of("/var/lib/etcd.restored-now");

    @TempDir
    private Path cache;

    @Test
    void copiesTheOfficialToolAlthoughTheCacheHasAnotherBuild(@TempDir Path files) throws Exception {
        Tools.require("curl");
        try (var mirror = new ReleaseMirror(files)) {
            mirror.publish("3.5.30", "linux-amd64");
            var binaries = new EtcdBinaries(
                    new LocalHost("here", new Supervisor(Map.of(), Sleeper.real())),
                    Map.of("QUORATE_CACHE", cache.toString(), "QUORATE_ETCD_RELEASES", mirror.url()));
            Files.writeString(
                    Files.createDirectories(binaries.place(TestNode.VERSION, "amd64"))
                            .resolve("etcdutl"),
                    "other");
            FakeHost host = new FakeHost("etcd1")
                    .answering("env ETCDCTL_API=3 " + FREE + "/etcdutl version", "etcdutl version: 3.5.30\n");

            new HostRestoreTools(binaries).on(TestNode.on(host, Path.of("/var/lib/etcd")), FREE);

            assertThat(host.text(FREE.resolve("etcdutl"))).contains("linux-amd64");
        }
    }

    /** etcdutl 3.5.9 cannot raise the revision, and that of the other hosts does. */
    @Test
    void copiesAToolWhereTheInstalledOneWouldRestoreOtherRevisions() throws Exception {
        EtcdBinaries binaries = new EtcdBinaries(
                new FakeHost("here"), Map.of("QUORATE_CACHE", cache.toString(), "QUORATE_ETCD_RELEASES", "none"));
        Path release = Files.createDirectories(binaries.place(TestNode.VERSION, "amd64"));
        Files.writeString(release.resolve("etcdutl"), "");
        FakeHost host = new FakeHost("etcd1")
                .withFile(Path.of("/usr/local/bin/etcdutl"), "", FileAccess.PROGRAM)
                .answering("env ETCDCTL_API=3 /usr/local/bin/etcdutl version", "etcdutl version: 3.5.9\n")
                .answering("env ETCDCTL_API=3 " + FREE + "/etcdutl version", "etcdutl version: 3.5.30\n");

        RestoreTool tool = new HostRestoreTools(binaries).on(TestNode.on(host, Path.of("/var/lib/etcd")), FREE);

        assertThat(tool).isEqualTo(new RestoreTool(FREE.resolve("etcdutl"), TestNode.VERSION));
    }
}

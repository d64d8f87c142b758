package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.EtcdSpec.Source;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where etcd comes from: an archive as the project releases it, and the distribution's own packages. */
@Tag("hosts")
class BinariesE2E {

    private static final String NAME = "etcd-v3.5.16-linux-amd64";
    private static final List<String> MEMBERS = List.of("etcd1", "etcd2");

    private TestHosts hosts;

    @TempDir
    private Path home;

    @BeforeEach
    void makeBare() {
        hosts = TestHosts.fresh(MEMBERS.size());
    }

    @Test
    void fromAnArchiveThatAgreesWithItsChecksum() throws Exception {
        Path archive = archive();
        Path other = home.resolve("etcd-v3.5.16-linux-arm64.tar.gz");
        Files.writeString(other, "no host is made for this");
        ClusterSpec spec = spec(
                new EtcdVersion(3, 5, 16),
                new Source.File(home.resolve(archive.getFileName().toString().replace("amd64", "{arch}"))));

        Files.writeString(home.resolve("SHA256SUMS"), "0".repeat(64) + "  " + archive.getFileName() + "\n");
        assertThatThrownBy(() -> up(spec)).hasMessageContaining("does not match the SHA256SUMS file next to it");
        assertThat(hosts.run("etcd1", "sh", "-c", "ls /usr/local/bin")).isEmpty();

        Files.writeString(
                home.resolve("SHA256SUMS"),
                Shell.run(home, List.of("sha256sum", archive.getFileName().toString())));
        up(spec);

        String sum = sum(home, Path.of(NAME, "etcd"));
        for (String host : MEMBERS) {
            assertThat(hosts.run(host, "sha256sum", "/usr/local/bin/etcd")).startsWith(sum);
        }
    }

    @Test
    void notFromAnArchiveThatIsCutShort() throws Exception {
        Path archive = archive();
        byte[] whole = Files.readAllBytes(archive);
        Files.write(archive, Arrays.copyOf(whole, whole.length / 2));

        assertThatThrownBy(() -> up(spec(new EtcdVersion(3, 5, 16), new Source.File(archive))))
                .hasMessageContaining("cannot unpack " + archive);
        assertThat(hosts.run("etcd1", "sh", "-c", "ls /usr/local/bin")).isEmpty();
    }

    /** The packages of Debian's own release, whose member begins to run as soon as it is installed. */
    @Test
    void fromTheDistributionsOwnPackages() {
        hosts.run("etcd1", "sh", "-c", "exec >/dev/null 2>&1; apt-get -q -y install etcd-server etcd-client");
        ClusterSpec spec = spec(new EtcdVersion(3, 4, 23), new Source.Package(List.of("etcd-server", "etcd-client")));

        assertThatThrownBy(() -> up(spec)).hasMessageContaining("contains the data of another etcd");
        up(spec, new PlanOptions(true, false, PkiStore.NO_PASSPHRASE));

        assertThat(hosts.run(
                        "etcd1",
                        "sh",
                        "-c",
                        "ls -d /var/lib/etcd/*.parked-* /var/lib/etcd.parked-* 2>/dev/null | head -n 1"))
                .contains("parked");
        for (String host : MEMBERS) {
            assertThat(hosts.run(host, "dpkg-query", "-Wf", "${Status} ${Version}", "etcd-server"))
                    .startsWith("install ok installed 3.4.23");
            assertThat(hosts.run(host, "systemctl", "is-active", "etcd")).startsWith("active");
        }
    }

    private void up(ClusterSpec spec) {
        up(spec, PlanOptions.NONE);
    }

    private void up(ClusterSpec spec, PlanOptions options) {
        TestRuns.change(
                TestClusters.build(home, SshQuestions.nobody()),
                TestClusters.known(home, spec),
                new ClusterUp(options),
                PlanListener.NONE);
    }

    private ClusterSpec spec(EtcdVersion version, Source source) {
        boolean packaged = source instanceof Source.Package;
        return TestClusters.spec("binaries", hosts, MEMBERS)
                .withEtcd(new EtcdSpec(
                        version,
                        source,
                        Path.of(packaged ? "/usr/bin" : "/usr/local/bin"),
                        FileAccess.Owner.ROOT,
                        0755,
                        packaged ? List.of("etcd", "etcdctl") : List.of("etcd", "etcdctl", "etcdutl")));
    }

    /** As the project packs it: one directory with the programs. */
    private Path archive() throws IOException {
        Path directory = Files.createDirectory(home.resolve(NAME));
        Path binaries = EtcdBinaries.etcd(EtcdBinaries.V3_5_OLD).getParent();
        for (String program : List.of("etcd", "etcdctl", "etcdutl")) {
            Files.copy(binaries.resolve(program), directory.resolve(program));
        }
        Path archive = home.resolve(NAME + ".tar.gz");
        Shell.run(home, List.of("tar", "--use-compress-program=gzip -1", "-cf", archive.toString(), NAME));
        return archive;
    }

    private static String sum(Path directory, Path file) {
        return Shell.run(directory, List.of("sha256sum", file.toString())).split(" ")[0];
    }
}

package dev.quorate.feature.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A colleague has the files of a cluster that Quorate built, and the certificate of a member, but not the CA. */
@Timeout(300)
class WithoutAuthorityIT {

    @TempDir
    private Path home;

    @Test
    void everythingWorksThatIssuesNoCertificate() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            ClusterDirectory directory = handOver(cluster);
            String file = Files.readString(directory.file());
            String spare = cluster.known().member("etcd1").address() + "0";

            assertRefused(directory, "cluster grow etcd4=" + spare);
            assertRefused(directory, "member replace etcd2 --host " + spare);
            assertRefused(directory, "pki renew --all --install");
            assertRefused(directory, "pki rotate-ca");
            assertThat(directory.members().resolve("etcd4")).doesNotExist();
            Files.writeString(
                    directory.file(),
                    file.replaceAll("(?m)^ *extra-names:.*\n", "")
                            .replaceFirst("(?m)^certificates:.*", "certificates:\n  extra-names: [etcd.example]"));
            assertRefused(directory, "cluster up");

            Files.writeString(directory.file(), file);
            Path key = served(cluster).key();
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
            program().scriptSucceeds("cluster up --yes; cluster drift");
            assertThat(Files.getPosixFilePermissions(key)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(directory.pki()).doesNotExist();
        }
    }

    @Tag("long")
    @Test
    void changesAndRepairsTheClusterAndRenewsOnceTheCaIsImported() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            ClusterDirectory directory = handOver(cluster);
            Path snapshot = home.resolve("backup.db");
            Files.writeString(
                    directory.file(),
                    Files.readString(directory.file()).replaceFirst("(election-timeout: .?)500", "$1600"));

            for (String line : List.of(
                    "cluster up",
                    "cluster restart --member etcd1 --soak 0s",
                    "member replace etcd2",
                    "snapshot save " + snapshot,
                    "recover restore " + snapshot,
                    "recover force-new-cluster --from etcd1",
                    "cluster shrink etcd3",
                    "cluster drift")) {
                program().scriptSucceeds(line + " --yes");
            }
            assertThat(directory.pki()).doesNotExist();

            String before = Files.readString(served(cluster).certificate());
            program()
                    .scriptSucceeds("pki import %1$s/ca.crt %1$s/ca.key; pki renew --all --install --yes"
                            .formatted(home.resolve("pki")));
            assertThat(served(cluster).certificate()).content().isNotEqualTo(before);
            assertThat(program().scriptSucceeds("get kept").output()).contains("yes");
        }
    }

    private ClusterDirectory handOver(LocalCluster cluster) throws IOException {
        cluster.up();
        program().scriptSucceeds("cluster up lab --yes; put kept yes");
        ClusterDirectory directory = cluster.known().clusterDirectory();
        Files.copy(directory.pki().resolve("ca.crt"), directory.memberAuthority());
        Files.copy(served(cluster).certificate(), directory.memberCertificate());
        Files.copy(served(cluster).key(), directory.memberKey());
        Files.move(directory.pki(), home.resolve("pki"));
        Path context = directory.directory().resolve("context");
        Files.writeString(
                context,
                Files.readString(context).replace("pki/ca.", "member-ca.").replace("pki/client.", "member."));
        return directory;
    }

    private static ClusterCertificates.Pair served(LocalCluster cluster) {
        return new ClusterCertificates(cluster.layout("etcd1").spec())
                .server(cluster.known().member("etcd1"));
    }

    private void assertRefused(ClusterDirectory directory, String line) throws IOException {
        String before = Files.readString(directory.file());

        Program.Result result = program().runScript(line + " --yes");

        assertThat(result.status()).as(line).isNotZero();
        assertThat(result.errorText()).contains("pki import");
        assertThat(directory.file()).hasContent(before);
        assertThat(directory.state(StateFile.OPERATIONS).path()).doesNotExist();
        assertThat(directory.pki()).doesNotExist();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}

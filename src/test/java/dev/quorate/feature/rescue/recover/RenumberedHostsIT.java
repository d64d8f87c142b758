package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.testing.LocalCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenumberedHostsIT {

    @Test
    void aMemberIsFoundAtItsDraftedAddressIfTheOldOneIsGone(@TempDir Path home) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 2)) {
            cluster.up();
            ClusterDirectory directory = cluster.known().clusterDirectory();
            String old = cluster.known().member("etcd2").address();
            cluster.host("etcd2").services().kill("etcd");
            AtomicFile.write(directory.lostHosts(), old + "\n");
            Files.writeString(
                    directory.file(), Files.readString(directory.file()).replace(old, old + "0"));

            assertThat(new Program(home)
                            .findingEtcd()
                            .scriptFails("recover lab")
                            .text())
                    .contains("runbook addresses-changed", "found etcd2 at the new address")
                    .doesNotContain("ignoring the edits", "this applies");
        }
    }
}

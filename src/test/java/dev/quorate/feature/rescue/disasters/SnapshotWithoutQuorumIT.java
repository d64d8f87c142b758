package dev.quorate.feature.rescue.disasters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.Transcript;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotWithoutQuorumIT {

    private static final List<String> MEMBERS = List.of("etcd1", "etcd2");

    @Test
    void theDatabaseFileIsCopiedIfALoginNeedsAQuorum(@TempDir Path home) throws Exception {
        var layout = new Scenario.Layout("flags", "", Scenario.Storage.PLAIN, false, false);
        var scenario = new Scenario(EtcdBinaries.V3_6, MEMBERS, layout, Scenario.Login.PASSWORD, false, List.of());
        try (var site = new SandboxSite(Lab.clusterIn(home), MEMBERS)) {
            var lab = new Lab(scenario, site, home, new Transcript(home.resolve("transcript")));
            lab.build();
            try (var clients = new Clients(lab)) {
                clients.enableAuthentication();
            }
            assertThat(lab.type("put greeting hello").status()).isZero();
            assertThat(lab.type("defrag").status())
                    .as("writes the key to the database files")
                    .isZero();
            site.kill("etcd2");
            Waits.await("the leader has stepped down")
                    .until(() -> lab.type("get greeting").text().contains("login needs a quorum"));

            Program.Result saved = lab.type("snapshot save " + home.resolve("copy.db"));

            assertThat(saved.status()).as(saved.text()).isZero();
            assertThat(saved.errorText()).contains("the database file of etcd");
            assertThat(lab.type("snapshot get %s greeting".formatted(home.resolve("copy.db")))
                            .output())
                    .contains("hello");
        }
    }
}

package dev.quorate.cluster.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.file.ClusterDocument;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only a cluster that is being created gets the safe defaults. */
class NewClusterTest {

    @TempDir
    private Path home;

    @Test
    void aMinimalFileGetsTheSafeDefaultsOnlyWhenItsClusterIsCreated() {
        KnownCluster cluster = known("etcd: {version: 3.7.5}");

        assertThat(cluster.spec()).isEqualTo(cluster.document().spec());
        assertThat(cluster.toCreate().spec().configuration().options())
                .containsKeys(
                        Setting.INITIAL_CORRUPT_CHECK, Setting.PEER_CERT_ALLOWED_HOSTNAME, Setting.CLIENT_CRL_FILE);
    }

    @Test
    void aNewClusterNeedsAVersion() {
        assertThatThrownBy(known("token: prod")::requireVersionIfNew)
                .hasMessageContaining("does not specify etcd.version");
    }

    private KnownCluster known(String settings) {
        String text = "name: prod\nmembers: [{name: etcd1, address: 10.0.0.1}]\n" + settings;
        return KnownCluster.of(
                ClusterDocument.parse(home.resolve("cluster.yaml"), text), new ClusterDirectory(home.resolve("prod")));
    }
}

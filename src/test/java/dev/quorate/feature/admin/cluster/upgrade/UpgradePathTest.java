package dev.quorate.feature.admin.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.spec.file.ClusterDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradePathTest {

    private static final EtcdVersion V3_5_30 = new EtcdVersion(3, 5, 30);
    private static final EtcdVersion V3_6_18 = new EtcdVersion(3, 6, 18);
    private static final EtcdVersion V3_7_3 = new EtcdVersion(3, 7, 3);

    @Test
    void takesEveryMinorVersionOnTheWay() {
        assertThat(UpgradePath.between(V3_5_30, V3_7_3)).containsExactly(V3_6_18, V3_7_3);
        assertThat(UpgradePath.between(V3_7_3, V3_5_30)).containsExactly(V3_6_18, V3_5_30);
    }

    @Test
    void takesAnotherPatchAtOnce() {
        assertThat(UpgradePath.between(V3_5_30, new EtcdVersion(3, 5, 33))).containsExactly(new EtcdVersion(3, 5, 33));
    }

    @Test
    void refusesAStepThatEtcdCannotTake() {
        assertThatThrownBy(() -> UpgradePath.between(V3_5_30, new EtcdVersion(3, 4, 45)))
                .isInstanceOf(OperatorException.class)
                .hasMessage(
                        "the requested version is not supported, because Quorate cannot change from etcd 3.5 to 3.4");
    }

    @Test
    void aMinorVersionMeansTheReleaseToTake() {
        assertThat(UpgradePath.version("3.6")).isEqualTo(V3_6_18);
        assertThat(UpgradePath.version("v3.6.2")).isEqualTo(new EtcdVersion(3, 6, 2));
        assertThatThrownBy(() -> UpgradePath.version("latest")).hasMessage("\"latest\" is not a valid etcd version");
    }

    @Test
    void takesThePatchThatThisMachineHasUnlessOneIsNamed(@TempDir Path here) throws IOException {
        Files.createDirectories(here.resolve("3.6.16-arm64"));
        Files.createDirectories(here.resolve("3.5.30-arm64"));
        ClusterDocument document = ClusterDocument.parse(here.resolve("prod.yaml"), """
                name: prod
                members: [{name: etcd1, address: 192.0.2.1}]
                etcd: {version: 3.7.3, source: "%s/3.7.3-{arch}"}
                """.formatted(here));
        var file = new VersionedFile(
                new KnownCluster(document, document.spec(), new ClusterDirectory(here.resolve("prod"))));

        assertThat(file.available(List.of(V3_6_18, V3_5_30))).containsExactly(new EtcdVersion(3, 6, 16), V3_5_30);
        assertThatThrownBy(() -> file.available(List.of(V3_6_18)))
                .hasMessageContaining("3.6.18-{arch}, which does not exist");
        assertThat(file.release("3.6")).isEqualTo(new EtcdVersion(3, 6, 16));
        assertThat(file.release("3.6.18")).isEqualTo(V3_6_18);
        assertThatThrownBy(() -> UpgradeFeature.withNewestRelease(file.cluster(), new EtcdVersion(3, 7, 5)))
                .hasMessageContaining("3.7.5-{arch}, which does not exist");
    }
}

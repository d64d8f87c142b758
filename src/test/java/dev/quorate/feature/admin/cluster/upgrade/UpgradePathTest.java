package dev.quorate.feature.admin.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.OperatorException;
import org.junit.jupiter.api.Test;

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
}

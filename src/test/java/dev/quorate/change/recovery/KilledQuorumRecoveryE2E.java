package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The recoveries of a lost quorum. */
class KilledQuorumRecoveryE2E extends KilledRecoveries {

    @Test
    void continuesFromASurvivor() throws Exception {
        loseQuorum();
        keepsTheOriginal("recover force-new-cluster", "replace data");

        assertThat(advised).isPositive();
    }

    @Test
    void continuesInPlace() throws Exception {
        loseQuorum();
        keepsTheOriginal("recover force-new-cluster --in-place etcd1", "promote member");

        assertThat(advised).isPositive();
    }

    private static void loseQuorum() {
        for (String host : List.of("etcd2", "etcd3")) {
            on(host, "systemctl stop etcd && rm -r /var/lib/etcd/member /etc/etcd/etcd.conf.yml");
        }
    }
}

package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The recoveries that give members other data. */
class KilledDataRecoveryE2E extends KilledRecoveries {

    @Test
    void restores() throws Exception {
        Path file = home.resolve("saved.db");
        cluster.run("snapshot save " + file);
        keepsTheOriginal("recover restore " + file, "replace data");

        assertThat(advised).isPositive();
    }

    @Test
    void rebuildsAMember() throws Exception {
        keepsTheOriginal("recover member etcd1", "add member");
    }
}

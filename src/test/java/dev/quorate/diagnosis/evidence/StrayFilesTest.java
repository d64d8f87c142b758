package dev.quorate.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StrayFilesTest {

    private static final Path DATA = Path.of("/data");
    private static final String OWN = "900 member/snap/db\0" + "8 member/snap/0000000000000002-00000000000186a1.snap\0"
            + "62500 member/wal/0000000000000000-0000000000000000.wal\0" + "62500 member/wal/0.tmp\0";

    @Test
    void theFilesOfEtcdAreNotStray() {
        assertThat(StrayFiles.parse(OWN, DATA, DATA.resolve("member/wal")).finding())
                .isEmpty();
    }

    @Test
    void addsUpOtherDirectoriesAndListsFilesAmongThoseOfEtcd() {
        String listing =
                OWN + "1 backups/a b.db\0" + "2 backups/old/é\n.db\0" + "4 member/snap/db.tmp.123\0" + "8 core\0";

        StrayFiles found = StrayFiles.parse(listing, DATA, DATA.resolve("member/wal"));

        assertThat(found.sizes())
                .isEqualTo(Map.of("/data/backups", 3072L, "/data/member/snap/db.tmp.123", 4096L, "/data/core", 8192L));
        assertThat(found.finding().orElseThrow()).containsSubsequence("/data/core", "db.tmp.123", "/data/backups");
    }
}

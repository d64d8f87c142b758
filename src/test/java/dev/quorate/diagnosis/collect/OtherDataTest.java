package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherDataTest {
    private static final Path DATA = Path.of("/var/lib/etcd");

    @ParameterizedTest
    @CsvSource({
        "snap, OTHER_DATA, reads snap and wal only",
        "README.txt, OTHER_DATA, but with README.txt",
        "lost+found, UNUSUAL, the right disk"
    })
    void theEntriesOfAMountShowWhereElseTheDataMayBe(String entry, HostFact.Kind kind, String text) throws Exception {
        HostFact found = within(entry).orElseThrow();

        assertThat(found.kind()).isEqualTo(kind);
        assertThat(found.what() + found.remedy()).contains(text);
    }

    @Test
    void dataThatWasMovedAsideShowsTheRightDisk() throws Exception {
        assertThat(within("member.old")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "etcd.parked-20270102T173812Z, 2500, false",
        "etcd.parked-20270102T173812Z, 1, true",
        "default.etcd, 2500, true"
    })
    void dataThatQuorateMovedAsideCountsOnlyIfTheClusterHasFarLess(String directory, long cluster, boolean counts) {
        assertThat(new OtherData.Revisions(1, cluster).areFarBelow(directory, 2000))
                .isEqualTo(counts);
    }

    private static Optional<HostFact> within(String entry) throws InterruptedException {
        FakeHost host = new FakeHost("etcd1")
                .withDirectory(DATA.resolve(entry), FileAccess.PRIVATE_DIRECTORY)
                .answeringBeginning("", "");
        return OtherData.within(TestNode.on(host, DATA));
    }
}

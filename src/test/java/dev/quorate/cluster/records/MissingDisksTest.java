package dev.quorate.cluster.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.home.ClusterDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingDisksTest {

    private static final Path DATA = Path.of("/mnt/data");
    private static final Path LOG = Path.of("/mnt/write ahead");

    private final MissingDisks disks = MissingDisks.NONE.and(List.of(
            new MissingDisks.Mount("etcd1", DATA),
            new MissingDisks.Mount("etcd2", LOG),
            new MissingDisks.Mount("etcd1", DATA)));

    @TempDir
    private Path home;

    @Test
    void aMemberNeedsItsOwnDisksAndAnUnrecordedOneNeedsAll() {
        assertThat(disks.awaitedOn("etcd1")).containsExactly(DATA);
        assertThat(disks.awaitedOn("etcd2")).containsExactly(LOG);
        assertThat(disks.awaitedOn("etcd3")).containsExactly(DATA, LOG);
    }

    @Test
    void areReadAsTheyWereWritten() throws IOException {
        var directory = new ClusterDirectory(home);

        disks.write(directory);
        assertThat(MissingDisks.of(directory)).isEqualTo(disks);

        MissingDisks.NONE.write(directory);
        assertThat(MissingDisks.of(directory)).isEqualTo(MissingDisks.NONE);
    }

    @Test
    void aRecordWithoutNamesAppliesToEveryMember() throws IOException {
        var directory = new ClusterDirectory(home);
        Files.writeString(
                Files.createDirectory(home.resolve("journal")).resolve("missing-disks"), DATA + "\n" + LOG + "\n");

        MissingDisks.of(directory).write(directory);

        assertThat(MissingDisks.of(directory).awaitedOn("etcd1")).containsExactly(DATA, LOG);
    }
}

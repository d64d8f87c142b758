package dev.quorate.format.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.format.store.WrittenDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartCheckTest {

    @TempDir
    private Path data;

    private CraftedLog log;

    @BeforeEach
    void beginALog() throws IOException {
        log = new CraftedLog(data.resolve("member/wal"));
        database(2);
    }

    @Test
    void findsNoDamageInALogOfSeveralFilesWithReplacedEntries() throws Exception {
        log.entry(2, 1).entry(2, 2).entry(2, 3).entry(2, 4).cut();
        log.entry(3, 3).state(3, 9, 3).end();

        assertThat(examine().damage()).isEmpty();
        assertThat(examine().kept()).isEqualTo(new LogPosition(3, 3));
    }

    @Test
    void findsDamageInAnOlderFileAndKeepsTheEntriesAfterIt() throws Exception {
        int start = log.size();
        log.entry(2, 1).entry(2, 2).entry(2, 3).cut();
        log.entry(2, 4).end();
        flip(files().getFirst(), start + 30);

        assertThat(examine().damage().orElseThrow())
                .contains("0000000000000000.wal has a record with a wrong checksum");
        assertThat(examine().part().orElseThrow().text()).isEqualTo("its database and its log up to index 4");
    }

    @Test
    void keepsNoEntryAfterOneThatTheDatabaseLacks() throws Exception {
        int start = log.entry(2, 1).entry(2, 2).entry(2, 3).size();
        flip(log.entry(2, 4).entry(2, 5).end(), start + 30);

        assertThat(examine().kept()).isEqualTo(new LogPosition(2, 3));
    }

    @Test
    void findsAMissingFile() throws Exception {
        log.entry(2, 1).cut();
        log.entry(2, 2).cut();
        log.entry(2, 3).end();
        Files.delete(files().get(1));
        assertThat(examine().damage().orElseThrow()).contains("a file is missing");

        Files.delete(files().getFirst());
        assertThat(examine().damage()).hasValue("log entry 1 is missing, and no intact raft snapshot contains it");
        assertThat(examine().kept().index()).isEqualTo(3);
    }

    @Test
    void doesNotCountADamagedRaftSnapshot() throws Exception {
        log.snapshot(2, 2).entry(2, 3).state(2, 9, 3).end();
        var checksum = new CRC32C();
        checksum.update(new byte[] {7, 7});
        Path snapshot = Files.write(
                data.resolve("member/snap/0000000000000002-0000000000000002.snap"),
                LogEnd.message(new byte[] {7, 7}, checksum.getValue()));
        assertThat(examine().damage()).isEmpty();

        flip(snapshot, Files.size(snapshot) - 1);
        assertThat(examine().damage().orElseThrow()).contains("no intact raft snapshot");
    }

    @Test
    void usesADatabaseThatIsAheadOfItsLogOrHasNone() throws Exception {
        database(53);
        Path file = log.entry(2, 1).end();
        assertThat(examine().damage()).hasValue("the log ends at index 1, but the database is at index 53");
        assertThat(examine().kept()).isEqualTo(new LogPosition(2, 53));

        Files.delete(file);
        assertThat(examine().damage().orElseThrow()).startsWith("the write-ahead log is missing");
        assertThat(examine().part().orElseThrow().text()).isEqualTo("its database");
    }

    @Test
    void usesALogAloneOnlyIfItHasAllWrites() throws Exception {
        Files.delete(data.resolve("member/snap/db"));
        log.entry(2, 1).entry(2, 2).end();
        assertThat(examine().part().orElseThrow().text()).isEqualTo("its log up to index 2");

        new CraftedLog(data.resolve("member/wal"))
                .entry(1, 1)
                .snapshot(1, 1)
                .entry(2, 2)
                .end();
        assertThat(examine().part()).as("after a restore").isEmpty();
    }

    @Test
    void findsAnEmptyLastFile() throws Exception {
        log.entry(2, 1).entry(2, 2).entry(2, 3).cut();
        Files.write(log.entry(2, 4).end(), new byte[0]);

        assertThat(examine().damage().orElseThrow()).endsWith(".wal has lost all its records");
        assertThat(examine().kept().index()).isEqualTo(3);
        assertThat(DataDirectories.local().read(data).orElseThrow().memberId()).isEqualTo(CraftedLog.MEMBER);
    }

    @Test
    void knowsWhetherALogEndsAsEtcdLeavesIt() throws Exception {
        int third = log.entry(2, 1).entry(2, 2).size();
        int fourth = log.entry(2, 3, 2000).size();
        Path file = log.entry(2, 4).end();
        byte[] whole = Files.readAllBytes(file);
        byte[] lostSector = whole.clone();
        Arrays.fill(lostSector, 1024, 1536, (byte) 0);
        byte[] unfinished = lostSector.clone();
        Arrays.fill(unfinished, fourth, whole.length, (byte) 0);

        assertThat(endsCleanly(file, whole)).isTrue();
        assertThat(endsCleanly(file, unfinished)).isTrue();
        assertThat(endsCleanly(file, lostSector)).isFalse();
        assertThat(endsCleanly(file, Arrays.copyOf(whole, third))).isFalse();
        assertThat(endsCleanly(file, Arrays.copyOf(whole, third + 100))).isFalse();
    }

    private boolean endsCleanly(Path file, byte[] content) throws Exception {
        Files.write(file, content);
        return DataDirectories.local().endsCleanly(examine().log());
    }

    @Test
    void doesNotApplyTheLogOfADeposedLeaderToTheDatabaseOfAnotherMember() throws Exception {
        log.entry(2, 1).entry(2, 2).entry(2, 3).entry(2, 4).end();
        new WrittenDatabase().change("a=1").applied(3, 3).write(data.resolve("member/snap/db"));

        assertThat(examine().damage().orElseThrow()).contains("do not belong together: entry 3 is of term 3");
        assertThat(examine().kept()).isEqualTo(new LogPosition(3, 3));
        assertThat(examine().mayGainByOtherDatabase()).isFalse();
    }

    private void database(long index) throws IOException {
        Files.write(Files.createDirectories(data.resolve("member/snap")).resolve("db"), TinyDatabase.member(40, index));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("member/wal"))) {
            return files.sorted().toList();
        }
    }

    private DataDirectory examine() throws InterruptedException {
        return DataDirectories.local()
                .examine(data, data.resolve("member/wal"), Long.MAX_VALUE)
                .orElseThrow();
    }

    private static void flip(Path file, long position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[(int) position] ^= 1;
        Files.write(file, bytes);
    }
}

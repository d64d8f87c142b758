package dev.quorate.format.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.Meta;
import dev.quorate.format.bolt.Page;
import dev.quorate.format.bolt.Slice;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseCheckTest {

    private static final Integrity SOUND = new Integrity.Sound(false);
    private static final int PAGE = 4096;

    /** Revisions 2 to 7. */
    private final WrittenDatabase database = new WrittenDatabase()
            .change("a=1")
            .change("b=1", "c=1", "d=1")
            .change("a=2")
            .change("-b", "-c")
            .change("b=2")
            .change("a=3");

    @TempDir
    private Path directory;

    @Test
    void passesAWholeHistoryAndAnEmptyOne() throws Exception {
        assertThat(check(database)).isEqualTo(SOUND);
        assertThat(check(new WrittenDatabase())).isEqualTo(SOUND);
    }

    /** The entry of the key {@code a} at revision 2, with a lease whose bytes are zeros, and with a number for its value. */
    @ParameterizedTest
    @CsvSource({"0a016110021802200100000000", "0a01611002180220012801"})
    void findsAChangeThatEtcdCannotDecode(String entry) throws Exception {
        String revision = "\0".repeat(7) + "\2_" + "\0".repeat(8);

        assertThat(check(database.set("key", revision, HexFormat.of().parseHex(entry))))
                .isEqualTo(damaged("has an entry that cannot be read"));
    }

    @ParameterizedTest
    @CsvSource({
        "lease, 12345678, 08b8eed8a9c3e68c9931103c, 08070000",
        "authUsers, a, 0a0161, 0a0162",
        "authUsers, a, 0a016122020801, 0a016122020000",
        "authRoles, a, 0a016112020801, 0a016112020a00",
        "members, 7f, 7b7d, 7b7d0000",
        "meta, confState, 7b7d, 7b00",
        "meta, consistent_index, 0000000000000007, 07",
        "cluster, clusterVersion, 332e352e30, 332e000000"
    })
    void decodesTheEntriesOfEveryBucket(String bucket, String key, String good, String bad) throws Exception {
        assertThat(check(database.set(bucket, key, HexFormat.of().parseHex(good))))
                .isEqualTo(SOUND);
        assertThat(check(database.set(bucket, key, HexFormat.of().parseHex(bad))))
                .isEqualTo(damaged("has an entry in the bucket " + bucket + " that cannot be read"));
    }

    @Test
    void findsMissingRevisions() throws Exception {
        assertThat(check(database.without(6, 6))).isEqualTo(damaged("lacks changes of revision 6"));
        assertThat(check(database.without(2, 6))).isEqualTo(damaged("lacks changes of revisions 2 to 6"));
    }

    @Test
    void findsAMissingPartOfARevision() throws Exception {
        assertThat(check(database.withoutPut(3, 1))).isEqualTo(damaged("lacks changes of revision 3"));
    }

    @Test
    void allowsGapsOnlyUpToAFinishedOrScheduledCompaction() throws Exception {
        database.without(2, 2).withoutPut(3, 0).withoutPut(3, 1).without(5, 5);

        assertThat(check(database.compaction("finishedCompactRev", 4)))
                .isEqualTo(damaged("lacks changes of revision 5"));
        assertThat(check(database.compaction("scheduledCompactRev", 5))).isEqualTo(SOUND);
    }

    @Test
    void allowsTheGapOfARaisedRevisionButNoneAfterIt() throws Exception {
        assertThat(check(database.raise(1000).change("e=1").change("a=4"))).isEqualTo(SOUND);
        assertThat(check(database.without(1001, 1001))).isEqualTo(damaged("lacks changes of revision 1001"));
    }

    @Test
    void findsAnEntryThatBelongsToAnotherRevision() throws Exception {
        database.compaction("finishedCompactRev", 7).withPut(4, "a", 2, 9, 2);

        assertThat(check(database)).isEqualTo(damaged("has an entry at revision 4 whose mod_revision is 9"));
    }

    @Test
    void findsVersionsThatDoNotFollowEachOther() throws Exception {
        Integrity wrong = damaged("has a change at revision 7 that does not follow the key's previous version");

        assertThat(check(database.withPut(7, "a", 2, 7, 4)))
                .as("a skipped version")
                .isEqualTo(wrong);
        assertThat(check(database.withPut(7, "a", 3, 7, 3)))
                .as("another creation")
                .isEqualTo(wrong);
        assertThat(check(database.withPut(7, "a", 7, 7, 1))).as("created twice").isEqualTo(wrong);
        assertThat(check(database.withPut(7, "z", 2, 7, 3))).as("never created").isEqualTo(wrong);
    }

    @Test
    void findsThatAKeyFromBeforeTheCompactionIsMissingIfItIsDeletedLater() throws Exception {
        database.compaction("finishedCompactRev", 4).withoutPut(3, 1);

        assertThat(check(database))
                .isEqualTo(damaged("has a change at revision 5 that does not follow the key's previous version"));
    }

    @Test
    void findsASeparatorAboveTheFirstKeyOfItsChild() throws Exception {
        Path file = large().write(directory.resolve("db"));
        byte[] bytes = Files.readAllBytes(file);
        try (BoltDatabase open = BoltDatabase.open(file)) {
            bytes[(int) open.position(keyRoot(open).childKey(1)) + 16] ^= 1;
        }

        assertThat(check(Files.write(file, bytes)).toString()).contains("has a separator on page");
    }

    @ParameterizedTest
    @CsvSource({"0", "1", "8"})
    void findsEntriesThatTheCountOfTheirPageHides(byte count) throws Exception {
        Path file = large().compaction("finishedCompactRev", 401).write(directory.resolve("db"));
        byte[] bytes = Files.readAllBytes(file);
        bytes[3 * PAGE + 10] = count;

        assertThat(check(Files.write(file, bytes)))
                .isEqualTo(damaged("has a page whose header does not match its entries (page 3)"));
    }

    @Test
    void looksAtThePreviousCommitOfANearlyEmptyFile() throws Exception {
        WrittenDatabase compacted = large().compaction("finishedCompactRev", 300);

        assertThat(check(withFirstLeafAsNewestTree(compacted)).toString()).contains("has lost keys in its last commit");
    }

    @Test
    void passesANearlyEmptyFileWhosePreviousCommitIsOlderThanTheCompaction() throws Exception {
        WrittenDatabase compacted = large().compaction("finishedCompactRev", 500);

        assertThat(check(withFirstLeafAsNewestTree(compacted))).isEqualTo(SOUND);
    }

    /** A commit that did not finish can leave its tree where the previous one was. */
    @Test
    void passesANearlyEmptyFileWhoseOtherTreeHasOnlyNewerChangesInAddition() throws Exception {
        assertThat(check(withFirstLeafAsNewestTree(large()))).isEqualTo(SOUND);
    }

    private static WrittenDatabase large() {
        var large = new WrittenDatabase();
        IntStream.range(0, 400).forEach(i -> large.change("key" + i + "=" + "v".repeat(400)));
        return large;
    }

    private static Page keyRoot(BoltDatabase open) throws Exception {
        return open.page(
                Long.reverseBytes(open.page(open.meta().root()).entry(0).value().number()));
    }

    /** Adds a commit whose keys are only those of the first leaf. */
    private Path withFirstLeafAsNewestTree(WrittenDatabase written) throws Exception {
        Path file = written.write(directory.resolve("db"));
        byte[] old = Files.readAllBytes(file);
        ByteBuffer bytes =
                ByteBuffer.wrap(Arrays.copyOf(old, old.length + PAGE)).order(ByteOrder.LITTLE_ENDIAN);
        try (BoltDatabase open = BoltDatabase.open(file)) {
            Page root = open.page(open.meta().root());
            bytes.put(old.length, root.bytes()).putLong(old.length, open.pages());
            bytes.putLong(
                    old.length + root.entry(0).value().offset(), keyRoot(open).child(0));
            bytes.putLong(32, open.pages())
                    .putLong(48, Meta.NO_FREELIST)
                    .putLong(56, open.pages() + 1)
                    .putLong(64, 2);
        }
        bytes.putLong(72, new Slice(bytes.array(), 16, 56).fingerprint());
        return Files.write(file, bytes.array());
    }

    private static Integrity damaged(String reason) {
        return new Integrity.Damaged(reason);
    }

    private Integrity check(WrittenDatabase written) throws Exception {
        return check(written.write(directory.resolve("db")));
    }

    private static Integrity check(Path file) throws Exception {
        try (BoltDatabase open = BoltDatabase.open(file)) {
            return DatabaseCheck.of(open);
        }
    }
}

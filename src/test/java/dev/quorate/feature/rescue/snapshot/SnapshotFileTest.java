package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotStatus;
import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.testing.Tools;
import dev.quorate.testing.ViewGolden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotFileTest {

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void nameTheFile() {
        file = directory.resolve("backup.db");
    }

    @Test
    void tellsRevisionEntriesAndSize() throws IOException {
        SnapshotFile.Inspection inspection = of(TinyDatabase.snapshot()).inspect();

        assertThat(inspection.status().revision()).isEqualTo(2);
        assertThat(inspection.status().entries()).isEqualTo(2);
        assertThat(inspection.status().totalSize()).isEqualTo(2048);
        assertThat(inspection.pages()).isEqualTo(4);
        assertThat(inspection.clusterVersion()).isEmpty();
    }

    @Test
    void goesByTheOlderMetaWhereTheNewerIsDamaged() throws IOException {
        byte[] bytes = TinyDatabase.database();
        bytes[20] ^= 1;

        assertThat(of(bytes).inspect().status().revision()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "0, is empty",
        "60, 'is truncated: it has only 60 bytes, which is less than one page'",
        "1024, is truncated: it has only 1024 of 2048 bytes",
        "2047, is truncated: it has only 2047 of 2048 bytes",
    })
    void tellsThatAFileIsTruncated(int length, String complaint) throws IOException {
        SnapshotFile snapshot = of(Arrays.copyOf(TinyDatabase.snapshot(), length));

        assertThatThrownBy(snapshot::inspect).hasMessage(file + " " + complaint);
    }

    @ParameterizedTest
    @CsvSource({
        "1024, 9, has page 9 where page 2 should be",
        "1031, 128, has page 9223372036854775810 where page 2 should be",
        "1066, 128, 'refers to page 9223372036854775811, but has only 4 pages'",
        "1032, 8, has a page of unknown type 8 (page 2)",
        "1034, 99, has a page with an invalid entry count (page 2)",
        "1036, 9, 'has a page with an invalid size (page 2, 5120 bytes)'",
        "1040, 0, has an entry key outside of any bucket",
        "1584, 127, has keys out of order on page 3",
        "1059, 2, uses page 2 twice",
        "1059, 77, 'refers to page 77, but has only 4 pages'",
        "1059, 1, 'refers to page 1, but has only 4 pages'",
        "1560, 7, has a key without a revision",
        "1564, 127, has an entry past the end of its page",
    })
    void seesADamagedPage(int position, int value, String complaint) throws IOException {
        byte[] bytes = TinyDatabase.database();
        bytes[position] = (byte) value;
        if (position == 1564) {
            bytes[position + 1] = 127;
        }
        SnapshotFile snapshot = of(bytes);

        assertThatThrownBy(snapshot::inspect).hasMessage(file + " " + complaint);
    }

    @Test
    void survivesAnyDamagedByte() throws IOException {
        byte[] whole = TinyDatabase.database();
        for (int position = 0; position < whole.length; position++) {
            byte[] bytes = whole.clone();
            bytes[position] ^= (byte) 0x81;
            SnapshotFile snapshot = of(bytes);
            try {
                snapshot.inspect();
            } catch (OperatorException e) {
                assertThat(e).hasMessageStartingWith(file + " ");
            }
        }
    }

    @Test
    void checksTheDigestAtTheEnd() throws IOException {
        byte[] changed = TinyDatabase.snapshot();
        changed[2000] ^= 1;

        assertThat(of(TinyDatabase.snapshot()).checkedDigest()).hasSize(64);
        assertThatThrownBy(of(changed)::checkedDigest)
                .hasMessageStartingWith(
                        file + " was damaged or changed after it was saved: the SHA-256 of its 2048 bytes is ");
        assertThatThrownBy(of(TinyDatabase.database())::checkedDigest)
                .hasMessage(file + " has no SHA-256 checksum at its end; it was probably copied from a data directory");
    }

    @ParameterizedTest
    @CsvSource({
        "gzip -c, is compressed with gzip, 'decompress it first: gzip -dk '",
        "xz -c, is compressed with xz, 'decompress it first: xz -dk '",
        "bzip2 -c, is compressed with bzip2, 'decompress it first: bzip2 -dk '",
        "zstd -c, is compressed with zstd, 'decompress it first: zstd -dk '",
        "tar -cf -, is a tar archive, 'unpack the archive, then specify the snapshot file: tar -xf '",
        "zip -q -, is a zip archive, 'unpack the archive, then specify the snapshot file: unzip '",
    })
    void callsAPackedFileWhatItIs(String program, String kind, String hint) throws Exception {
        Tools.require(program.split(" ")[0]);
        Files.write(file, TinyDatabase.snapshot());
        Path packed = directory.resolve("packed");
        Process pack = new ProcessBuilder(
                        "sh", "-c", "cd \"$1\" && exec " + program + " backup.db", "sh", directory.toString())
                .redirectOutput(packed.toFile())
                .start();
        assertThat(pack.waitFor()).as(program).isZero();

        assertIs(packed, kind, hint + packed);
    }

    @Test
    void recognizesTheSkippableFrameWithWhichPzstdBegins() throws Exception {
        Files.write(file, HexFormat.of().parseHex("502a4d18040000000900000028b52ffd2000010000"));

        assertIs(file, "is compressed with pzstd", "decompress it first: zstd -dk " + file);
    }

    @ParameterizedTest
    @CsvSource({
        "'name: etcd1\n', is a text file, specify a file",
        "'-----BEGIN CERTIFICATE-----\n', is a PEM certificate or key, specify a file",
        "'SQLite format 3\u0000\u0010', is an SQLite database, specify a file",
    })
    void callsAForeignFileWhatItIs(String content, String kind, String hint) throws IOException {
        Files.writeString(file, content.translateEscapes());

        assertIs(file, kind, hint);
    }

    @Test
    void callsTheOtherFilesOfADataDirectoryWhatTheyAre() throws IOException {
        Path raft = Files.write(directory.resolve("0000000000000002-0000000000000005.snap"), new byte[] {8, 1, 18});
        Path log = Files.write(directory.resolve("0000000000000000-0000000000000000.wal"), new byte[64]);

        assertIs(
                raft,
                "is a raft snapshot, which contains no keys",
                "the database of a member is the file member/snap/db");
        assertIs(log, "is a write-ahead log file", "the database of a member is the file member/snap/db");
        assertIs(Path.of("/dev/zero"), "is not a regular file", "specify a file");
    }

    @Test
    void saysHowACopyFromADataDirectoryIsRestored() throws IOException {
        Files.write(file, TinyDatabase.database());

        assertThatThrownBy(new SnapshotFile(file)::checkedDigest)
                .hasMessage(file + " has no SHA-256 checksum at its end; it was probably copied from a data directory")
                .extracting(thrown -> ((OperatorException) thrown).failure().hint())
                .asString()
                .startsWith("to restore it anyway, run snapshot restore " + file + " --skip-hash-check; ");
        assertThat(new SnapshotFile(file).inspect().status().revision()).isEqualTo(2);
    }

    /** What a file is comes before what its digest is, in every way it is read. */
    private static void assertIs(Path path, String kind, String hint) {
        SnapshotFile snapshot = new SnapshotFile(path);
        for (ThrowingCallable reading : List.<ThrowingCallable>of(snapshot::inspect, snapshot::checkedDigest)) {
            assertThatThrownBy(reading)
                    .hasMessageStartingWith(path + " " + kind)
                    .extracting(thrown -> ((OperatorException) thrown).failure().hint())
                    .asString()
                    .startsWith(hint);
        }
    }

    @Test
    void callsAMissingDirectoryAMissingDirectoryAndADataDirectoryADataDirectory() throws IOException {
        Path data = directory.resolve("etcd1.etcd");
        Path database = Files.write(
                Files.createDirectories(data.resolve("member/snap")).resolve("db"), TinyDatabase.database());

        assertThatThrownBy(() -> SnapshotFile.existing(directory + "/none/backup.db"))
                .hasMessage("directory " + directory + "/none does not exist");
        assertThatThrownBy(() -> SnapshotFile.existing(database + "/backup.db"))
                .hasMessage(database + " is a file, not a directory");
        for (Path given : List.of(data, data.resolve("member"))) {
            assertThatThrownBy(() -> SnapshotFile.existing(given.toString()))
                    .hasMessage(given + " is the data directory of a member, not a snapshot")
                    .extracting(thrown -> ((OperatorException) thrown).failure().hint())
                    .asString()
                    .contains("--salvage")
                    .endsWith("snapshot copy " + given + " rescued.db");
        }
    }

    @Test
    void refusesWhatIsNoFile() {
        assertThatThrownBy(() -> SnapshotFile.existing(file.toString())).hasMessage("file " + file + " does not exist");
        assertThatThrownBy(() -> SnapshotFile.existing(directory.toString())).hasMessage(directory + " is a directory");
    }

    @Test
    void writesEveryFormat() throws IOException {
        SnapshotFile snapshot = of(TinyDatabase.snapshot());
        ViewGolden golden = ViewGolden.of(SnapshotFileTest.class);
        var newer = new SnapshotStatus(0xc0ffee, 9, 30, 7, false, 20480, Optional.of(new EtcdVersion(3, 7, 0)));

        golden.check("status", new SnapshotStatusView(snapshot.inspect().status()));
        golden.check("status-since-3.6", new SnapshotStatusView(newer));
        golden.check(
                "verified",
                new VerifiedView("backup.db", snapshot.checkedDigest(), snapshot.inspect(), Optional.empty()));
    }

    private SnapshotFile of(byte[] bytes) throws IOException {
        Files.write(file, bytes);
        return new SnapshotFile(file);
    }
}

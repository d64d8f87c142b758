package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.format.snapshot.TinyDatabase;
import dev.quorate.format.store.WrittenDatabase;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands around a salvage, on a database without a log. Its keys {@code /a/0} to {@code /b/8} fill a third of a page each. */
class SalvagedSnapshotTest {

    private static final int PAGE = 4096;

    @TempDir
    private Path home;

    private final WrittenDatabase database = new WrittenDatabase()
            .withBuckets(List.of(
                    "alarm",
                    "auth",
                    "authRoles",
                    "authUsers",
                    "cluster",
                    "lease",
                    "members",
                    "members_removed",
                    "meta"));

    private byte[] whole;

    @BeforeEach
    void write() throws IOException {
        for (String prefix : List.of("/a/", "/b/")) {
            IntStream.range(0, 9).forEach(each -> database.change(prefix + each + "=" + "v".repeat(1200)));
        }
        whole = bytes(database.applied(2, 100));
    }

    private byte[] bytes(WrittenDatabase written) throws IOException {
        Files.deleteIfExists(home.resolve("written"));
        return Files.readAllBytes(written.write(home.resolve("written")));
    }

    /** Zeroes the leaves with {@code /a/3} to {@code /a/5}, and {@code /b/3} to {@code /b/5}. */
    private byte[] damaged() {
        byte[] file = whole.clone();
        for (String key : List.of("/a/4", "/b/4")) {
            int start = text(file).indexOf(key) / PAGE * PAGE;
            Arrays.fill(file, start, start + PAGE, (byte) 0);
        }
        return file;
    }

    private static String text(byte[] file) {
        return new String(file, StandardCharsets.ISO_8859_1);
    }

    private void file(String name, byte[] content) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.write(home.resolve(name), content);
    }

    /** The older snapshot has no member in common with the database, as after a restore. */
    private Program.Result salvage(String flags) throws IOException {
        file("member/snap/db", damaged());
        file("older.db", TinyDatabase.withDigest(whole));
        return succeeds("snapshot copy @member/snap/db @older.db @rescued.db --salvage --yes " + flags);
    }

    @ParameterizedTest
    @ValueSource(strings = {"member/snap/db", "only/db", "copied.db"})
    void callsADamagedDatabaseDamagedAndLeadsToItsSalvage(String name) throws IOException {
        file(name, damaged());

        for (String command : List.of("snapshot verify @%s", "snapshot copy @%s @out.db", "snapshot inspect @%s")) {
            assertThat(fails(command.formatted(name)).errorText())
                    .contains("has page 0 where", "--salvage")
                    .doesNotContain("anyway");
        }
        succeeds("snapshot copy @%s @out.db --salvage --yes".formatted(name));
        assertThat(keys("out.db")).hasSize(12);
    }

    @ParameterizedTest
    @ValueSource(strings = {"member/snap", "member/snap/", "only"})
    void findsTheDatabaseInADirectory(String directory) throws IOException {
        file(directory + "/db", damaged());

        succeeds("snapshot copy @%s @out.db --salvage --yes".formatted(directory));

        assertThat(keys("out.db")).hasSize(12);
    }

    @Test
    void doesNotGiveAChangedSnapshotANewChecksumWithoutSayingSo() throws IOException {
        byte[] snapshot = TinyDatabase.withDigest(whole);
        snapshot[text(snapshot).indexOf("/a/4") + 100] ^= 1;
        file("changed.db", snapshot);
        Shell.run(home, List.of("gzip", "changed.db"));

        assertThat(succeeds("snapshot copy @changed.db.gz @out.db --salvage --yes")
                        .errorText())
                .contains("does not match the checksum", "is not exact");
    }

    @Test
    void callsAFileWithoutMetaPagesDamaged() throws IOException {
        Arrays.fill(whole, 0, 2 * PAGE, (byte) 0);
        file("copied.db", whole);

        assertThat(fails("snapshot verify @copied.db").errorText()).contains("is damaged", "--salvage");
    }

    @Test
    void showsNoControlCharacterOfABucketName() throws IOException {
        byte[] file = bytes(database.set("aa\u001b[2J", "k", new byte[1]));
        int root = text(file).indexOf("aa\u001b[2J") / PAGE * PAGE;
        file[root + 16] = 0; // the flag that makes the first entry a bucket
        file("copied.db", file);

        assertThat(fails("snapshot status @copied.db").errorText())
                .contains("aa\\x1b[2J")
                .doesNotContain("\u001b");
    }

    /** A conversion that skips an existing CRLF cannot be undone on the page that has it. */
    @ParameterizedTest
    @CsvSource({"'\\n', 19", "'(?<!\\r)\\n', 15"})
    void undoesAConversionToCrlf(String converted, int keys) throws IOException {
        byte[] file = bytes(database.change("/c=one\r\ntwo"));
        file("db", text(file).replaceAll(converted, "\r\n").getBytes(StandardCharsets.ISO_8859_1));

        assertThat(succeeds("snapshot copy @db @out.db --salvage --yes").errorText())
                .contains("converted to CRLF");
        assertThat(keys("out.db")).hasSize(keys);
    }

    @Test
    void remembersItsLossWithoutTheFileNextToIt() throws IOException {
        assertThat(salvage("").errorText()).contains("also reading the snapshot older.db", "without a checksum");
        Files.copy(home.resolve("rescued.db"), home.resolve("moved.db"));

        for (String command : List.of(
                "verify @moved.db", "inspect @moved.db", "copy @moved.db @far/x.db.gz", "verify @far/x.db.gz")) {
            assertThat(succeeds("snapshot " + command).errorText())
                    .contains("was salvaged", "uncertain: 6", "/a/ (3), /b/ (3)");
        }
        assertThat(home.resolve("far/x.db.gz.loss.txt")).hasSameTextualContentAs(home.resolve("rescued.db.loss.txt"));
        assertThat(succeeds("snapshot verify @moved.db -w json").output()).contains("\"uncertain\":6");
        assertThat(succeeds("snapshot verify @older.db").errorText()).isEmpty();
    }

    @Test
    void readsTheLossFileOfTheFirstRelease() throws IOException {
        file("old.db", TinyDatabase.withDigest(bytes(database.applied(2, 0).compaction("finishedCompactRev", 19))));
        file("replaced.db", TinyDatabase.withDigest(whole));
        String list = """
            the salvaged data is not exact: it has 18 keys; uncertain: 2; known to be missing: 1; others may be lost with the damaged revisions
            damaged revisions 5 to 7, 9: a key that was last written in them may be missing
            damaged revisions 20 and later: a key that was not written after them may be missing, out of date or deleted
            all users are lost, if there were any
            missing\t'/c/a b'
            uncertain\t/a/3\trevision 5\tis from a page that may be out of date, so it may have been changed or deleted
            uncertain\t$'/d/\\xff\\n'\tomitted\tdepends on a logged request whose result is not known
            """;
        Files.writeString(home.resolve("old.db.loss.txt"), list);
        Files.writeString(home.resolve("replaced.db.loss.txt"), list);

        assertThat(succeeds("snapshot copy @old.db @new.db --omit-uncertain").errorText())
                .contains("it has 17 keys", "last write was at revisions 5 to 7, 9", "writes at revisions 20 and later")
                .contains("all users are lost");
        assertThat(keys("new.db")).hasSize(17).doesNotContain("/a/3");
        assertThat(home.resolve("new.db.loss.txt")).content().contains("missing\t'/c/a b'", "\t$'/d/\\xff\\n'\t");
        assertThat(succeeds("snapshot verify @replaced.db").errorText()).isEmpty();
    }

    @Test
    void omitsUncertainKeysByPrefixAndLaterTheRest() throws IOException {
        assertThat(salvage("--omit-uncertain-prefix /a/ --omit-uncertain-prefix /typo")
                        .errorText())
                .contains(
                        "it has 15 keys; uncertain: 6 (3 of them not in the result)",
                        "no uncertain key has the prefix /typo");
        assertThat(keys("rescued.db")).hasSize(15).contains("/a/2", "/b/4").doesNotContain("/a/4");

        succeeds("snapshot copy @rescued.db @certain.db --omit-uncertain");

        assertThat(keys("certain.db")).hasSize(12).doesNotContain("/b/4");
        assertThat(succeeds("snapshot verify @certain.db").errorText()).contains("(6 of them not in the result)");
        assertThat(fails("snapshot copy @older.db @x.db --omit-uncertain").errorText())
                .contains("has no uncertain keys");
    }

    @Test
    void comparesOnlyTheUncertainKeys() throws IOException {
        salvage("");
        file("other.db", TinyDatabase.withDigest(bytes(database.change("/a/0=certain", "/b/4=uncertain"))));

        assertThat(succeeds("snapshot diff @other.db @rescued.db --uncertain --keys-only")
                        .output())
                .isEqualTo("/b/4, changed\n");
        assertThat(fails("snapshot diff @other.db @older.db --uncertain").errorText())
                .contains("has no uncertain keys");
    }

    @Test
    void leavesNoListIfTheSnapshotCannotBeStored() throws IOException {
        salvage("");
        file("far/taken.db", new byte[1]);

        fails("snapshot copy @rescued.db @far/taken.db");

        assertThat(home.resolve("far/taken.db.loss.txt")).doesNotExist();
    }

    @Test
    void saysWhenTheLostWritesWereMade() throws IOException {
        for (int hour = 10; hour < 19; hour++) {
            database.change(
                    "/registry/x/%s={\"apiVersion\":\"v1\",\"kind\":\"X\",\"metadata\":{\"creationTimestamp\":\"%s\"},\"p\":\"%s\"}"
                            .formatted(hour, "2026-05-01T" + hour + ":00:00Z", "p".repeat(1100)));
        }
        byte[] file = bytes(database.compaction("finishedCompactRev", 28));
        int start = text(file).indexOf("/registry/x/14") / PAGE * PAGE;
        Arrays.fill(file, start, start + PAGE, (byte) 0);
        file("db", file);

        assertThat(fails("snapshot copy @db @out.db").errorText()).contains("probably made after 2026-05-01 12:00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lease", "compaction", "role", "root"})
    void doesNotCallASnapshotIntactThatContradictsItself(String subject) throws IOException {
        switch (subject) {
            case "lease" -> database.change("/lock=1=77");
            case "compaction" -> database.change("/a/0=2").change("/c=1").compaction("finishedCompactRev", 21);
            case "role" -> database.user("app", "lost");
            default -> database.set("auth", "authEnabled", new byte[] {1});
        }
        file("odd.db", TinyDatabase.withDigest(bytes(database)));

        assertThat(fails("snapshot verify @odd.db").errorText())
                .contains(subject, "can still be restored", "--salvage");
        assertThat(VerifiedSnapshot.of(home.resolve("odd.db")).revision()).isGreaterThanOrEqualTo(19);
        assertThat(succeeds("snapshot copy @odd.db @out.db --salvage --yes").errorText())
                .contains("is not exact");
        succeeds("snapshot verify @out.db");
    }

    @Test
    void callsASnapshotIntactWithWhatEtcdLeavesBehind() throws IOException {
        database.authenticating().lease(-5).change("-/a/0").without(2, 2).compaction("finishedCompactRev", 20);
        database.change("/gone=1=77", "/freed=1=77", "/held=1=-5")
                .change("-/gone", "/freed=2")
                .change("/c=1");
        file("sound.db", TinyDatabase.withDigest(bytes(database.compaction("scheduledCompactRev", 23))));

        assertThat(succeeds("snapshot verify @sound.db").output()).contains("is intact");
    }

    @Test
    void endsWithTheWholeLoss() throws IOException {
        file(
                "db",
                bytes(database.authenticating()
                        .set("authUsers", "root", new byte[9])
                        .change("/lock=1=77")));

        assertThat(succeeds("snapshot copy @db @out.db --salvage --yes")
                        .errorText()
                        .lines()
                        .toList()
                        .getLast())
                .contains("it has 19 keys", "users are lost", "leases", "nobody can log in", "recover auth");
    }

    private List<String> keys(String snapshot) {
        return succeeds("snapshot ls @" + snapshot).output().lines().toList();
    }

    private Program.Result succeeds(String command) {
        return new Program(home).commandSucceeds(command.replace("@", home + "/"));
    }

    private Program.Result fails(String command) {
        return new Program(home).commandFails(command.replace("@", home + "/"));
    }
}

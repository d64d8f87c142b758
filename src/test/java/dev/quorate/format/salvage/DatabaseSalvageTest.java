package dev.quorate.format.salvage;

import static dev.quorate.format.salvage.CraftedMember.PAGE;
import static dev.quorate.format.salvage.CraftedMember.positionOf;
import static dev.quorate.format.salvage.CraftedMember.value;
import static dev.quorate.format.salvage.CraftedMember.zeroPageOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.datadir.Requests;
import dev.quorate.format.store.StoredRevisions;
import dev.quorate.kernel.output.ProtobufMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseSalvageTest {
    private CraftedMember member;

    /** The revisions 2 to 31 are compacted, and the log begins after them. */
    @BeforeEach
    void write(@TempDir Path directory) {
        member = new CraftedMember(directory).earlier("old", 30);
        member.database.compaction("finishedCompactRev", 31);
        member.updates("new", 15);
    }

    @AfterEach
    void close() throws IOException {
        member.close();
    }

    @Test
    void rebuildsALostLeafFromTheLog() throws Exception {
        byte[] whole = member.commit();

        var exact = member.salvage(zeroPageOf(whole.clone(), "new7")).exact();

        assertThat(member.bytesOf(exact.orElseThrow())).isEqualTo(whole);
    }

    @Test
    void replacesADamagedValueThatTheLogHas() throws Exception {
        byte[] whole = member.commit();
        byte[] damaged = whole.clone();
        damaged[positionOf(whole, "new7") + 100] ^= 1;

        assertThat(member.bytesOf(member.salvage(damaged).exact().orElseThrow()))
                .isEqualTo(whole);
    }

    @Test
    void takesADamagedValueFromTheLogAlsoBeforeTheCompaction() throws Exception {
        member.database.compaction("finishedCompactRev", 46);
        byte[] file = member.commit();
        file[positionOf(file, "new7") + 100] ^= 1;

        RebuiltDatabase partial = member.salvage(file).partial(true).orElseThrow();

        assertThat(member.keysOf(partial)).containsEntry("new7", value("new7"));
        assertThat(uncertain(partial)).containsExactly("new7");
    }

    @Test
    void fillsAHoleFromAWholePageRatherThanFromATornOne() throws Exception {
        byte[] whole = member.commit();
        int start = positionOf(whole, "old4") / PAGE * PAGE;
        ByteBuffer file = ByteBuffer.wrap(Arrays.copyOf(zeroPageOf(whole.clone(), "old4"), whole.length + 2 * PAGE))
                .order(ByteOrder.LITTLE_ENDIAN);
        for (int copy : List.of(whole.length, whole.length + PAGE)) {
            file.put(copy, whole, start, PAGE).putLong(copy, copy / PAGE);
        }
        // The first copy gets another value for old4, and loses the start of the next entry.
        int torn = whole.length + positionOf(whole, "old4") - start + 1000;
        Arrays.fill(file.array(), torn, torn + 300, (byte) 'x');

        assertThat(member.keysOf(member.salvage(file.array()).partial(true).orElseThrow()))
                .containsEntry("old4", value("old4"));
    }

    @Test
    void leavesTheRestOfTheLogToEtcd() throws Exception {
        byte[] whole = member.commit();
        byte[] damaged = whole.clone();
        Arrays.fill(damaged, 0, 2 * PAGE, (byte) 0);
        member.update("new3", "later");

        assertThat(member.bytesOf(member.salvage(damaged).exact().orElseThrow()))
                .isEqualTo(whole);
    }

    @Test
    void isNotExactWithADamagedLog() throws Exception {
        DatabaseSalvage salvage = member.salvage(member.commit(), false);

        assertThat(salvage.exact()).isEmpty();
        assertThat(salvage.partial(true).orElseThrow().loss().orElseThrow().lostChanges())
                .containsExactly(new SalvageLoss.Revisions(47, RevisionRanges.OPEN));
    }

    @Test
    void statesTheRevisionsOfALostOldLeaf() throws Exception {
        DatabaseSalvage salvage = member.salvage(zeroPageOf(member.commit(), "old4"));

        assertThat(salvage.exact()).isEmpty();
        RebuiltDatabase partial = salvage.partial(true).orElseThrow();
        assertThat(member.keysOf(partial)).hasSize(42).doesNotContainKeys("old3", "old4", "old5");
        assertThat(partial.loss().orElseThrow().lostKeys()).containsExactly(new SalvageLoss.Revisions(5, 7));
        assertThat(partial.loss().orElseThrow().uncertain()).isEmpty();
    }

    @Test
    void followsUpdatesAfterTheDeletionOfALostKeyHasShiftedTheRevisions() throws Exception {
        byte[] damaged = zeroPageOf(member.commit(), "old4");
        member.log(Requests.delete("old4")).database.change("-old4");
        long outdated = member.database.modRevision("new3");
        member.update("new3", "first").log(Requests.update("new3", outdated, value("conflict")));
        member.update("new5", "first").update("new5", "second");

        RebuiltDatabase partial = member.salvage(damaged).partial(true).orElseThrow();

        assertThat(member.keysOf(partial).get("new5")).startsWith("<second>");
        assertThat(member.keysOf(partial).get("new3")).startsWith("<first>");
        assertThat(uncertain(partial)).contains("new3", "new5");
    }

    @Test
    void statesTheWholeTransactionThatADamagedSeparatorSplits(@TempDir Path directory) throws Exception {
        try (var split = new CraftedMember(directory)) {
            split.database.change(Stream.of("a", "b", "c", "d", "e")
                    .map(key -> key + "=" + value(key))
                    .toArray(String[]::new));
            split.earlier("old", 9).database.compaction("finishedCompactRev", 11);
            byte[] file = split.updates("new", 3).commit();
            String separator = new String(FoundChange.revisionKey(2, 3, false), StandardCharsets.ISO_8859_1);
            file[new String(file, StandardCharsets.ISO_8859_1).lastIndexOf(separator) + 7] ^= 1;

            RebuiltDatabase partial = split.salvage(file).partial(true).orElseThrow();

            assertThat(split.keysOf(partial)).containsKeys("d", "e");
            assertThat(partial.loss().orElseThrow().lostKeys()).containsExactly(new SalvageLoss.Revisions(2, 3));
        }
    }

    @Test
    void listsEveryKeyFromAnotherFileAsUncertain() throws Exception {
        member.database.set("members", "7", "{\"id\":7}".getBytes(StandardCharsets.UTF_8));
        byte[] whole = member.commit();
        DatabaseSalvage salvage = member.salvage(zeroPageOf(whole.clone(), "old4"));

        assertThat(salvage.add(member.channel(whole), 7)).isTrue();

        RebuiltDatabase partial = salvage.partial(true).orElseThrow();
        assertThat(member.keysOf(partial)).hasSize(45).containsEntry("old4", value("old4"));
        assertThat(uncertain(partial)).containsExactly("old3", "old4", "old5");
    }

    @Test
    void ignoresAFileWithAnotherHistory(@TempDir Path directory) throws Exception {
        try (var other = new CraftedMember(directory).earlier("foreign", 30)) {
            other.database.set("members", "7", "{\"id\":7}".getBytes(StandardCharsets.UTF_8));

            assertThat(member.salvage(member.commit()).add(member.channel(other.commit()), 7))
                    .isFalse();
        }
    }

    @Test
    void doesNotCallAWriteExactThatAuthenticationMayHaveRefused() throws Exception {
        member.database.set("auth", "authEnabled", new byte[] {1});
        member.log(Requests.put("forbidden", value("refused")));
        DatabaseSalvage salvage = member.salvage(member.commit());

        assertThat(salvage.exact()).isEmpty();
        assertThat(uncertain(salvage.partial(true).orElseThrow())).containsExactly("forbidden");
    }

    @Test
    void distrustsATreeWithEntriesThatTheCompactionHasRemoved() throws Exception {
        member.update("old0", "again");
        member.database.compaction("finishedCompactRev", 47);
        DatabaseSalvage salvage = member.updates("last", 3).salvage(member.commit());

        assertThat(salvage.exact()).isEmpty();
        assertThat(uncertain(salvage.partial(true).orElseThrow()))
                .contains("old9")
                .doesNotContain("last1");
    }

    @Test
    void doesNotCallADatabaseExactThatLacksAGrantedLease() throws Exception {
        member.log(new ProtobufMessage()
                .message(8, new ProtobufMessage().number(1, 60).number(2, 77)));

        assertThat(member.salvage(member.commit()).exact()).isEmpty();
    }

    @Test
    void saysThatAuthenticationIsOffIfNoPageHasIt() throws Exception {
        assertThat(others(member.salvage(new byte[0]).partial(true).orElseThrow()))
                .doesNotContain("authentication");
        member.sender = "app";
        member.log(Requests.delete("none"));

        RebuiltDatabase partial = member.salvage(new byte[0]).partial(true).orElseThrow();

        assertThat(member.keysOf(partial)).hasSize(15);
        assertThat(uncertain(partial)).hasSize(15);
        assertThat(partial.loss().orElseThrow().others())
                .anyMatch(line -> line.startsWith("authentication is DISABLED"))
                .anyMatch(line -> line.startsWith("all users are lost"));
    }

    @Test
    void saysThatLoggedChangesOfUsersAreLost() throws Exception {
        byte[] damaged = zeroPageOf(member.commit(), "old4");
        member.log(new ProtobufMessage().message(1100, new ProtobufMessage().text(1, "reader")));

        assertThat(member.salvage(damaged)
                        .partial(true)
                        .orElseThrow()
                        .loss()
                        .orElseThrow()
                        .others())
                .contains("users and roles are those of log index 1015 or earlier; later changes that are lost: 1");
    }

    @Test
    void doesNotGuessThatARequestSucceededThatExpectedAnOlderRevisionThanWasFound() throws Exception {
        member.log(Requests.update("old4", 3, value("conflict")));
        byte[] whole = member.update("new1", "later").commit();
        DatabaseSalvage salvage = member.salvage(zeroPageOf(zeroPageOf(whole.clone(), "old4"), "later"));
        member.database.set("members", "7", "{\"id\":7}".getBytes(StandardCharsets.UTF_8));
        salvage.add(member.channel(zeroPageOf(member.commit(), "later")), 7);

        assertThat(member.keysOf(salvage.partial(true).orElseThrow()))
                .containsEntry("old4", value("old4"))
                .containsEntry("new1", value("later"));
    }

    @Test
    void endsOnACycleOfPages() throws Exception {
        ByteBuffer file = ByteBuffer.wrap(member.commit()).order(ByteOrder.LITTLE_ENDIAN);
        int branch = IntStream.range(2, file.limit() / PAGE)
                .filter(page -> file.getShort(page * PAGE + 8) == 1)
                .findFirst()
                .orElseThrow();
        file.putLong(branch * PAGE + 24, branch);

        RebuiltDatabase partial = member.salvage(file.array()).partial(true).orElseThrow();

        assertThat(member.keysOf(partial)).hasSize(45);
        assertThat(uncertain(partial)).containsExactly("old0", "old1", "old2");
    }

    @Test
    void doesNotTakeARefusedWriteForItsRetry() throws Exception {
        member.database.set("auth", "authEnabled", new byte[] {1});
        member.log(Requests.update("lock", 0, value("refused"))).update("lock", "retry");
        DatabaseSalvage salvage =
                member.salvage(zeroPageOf(member.updates("last", 6).commit(), "retry"));

        assertThat(salvage.exact()).isEmpty();
        assertThat(uncertain(salvage.partial(true).orElseThrow())).contains("lock");
    }

    @Test
    void knowsThatAWriteWithAMissingLeaseWasRefused() throws Exception {
        member.log(Requests.putWithLease("lock", value("refused"))).update("lock", "retry");
        byte[] whole = member.updates("last", 6).commit();

        assertThat(member.bytesOf(member.salvage(zeroPageOf(whole.clone(), "retry"))
                        .exact()
                        .orElseThrow()))
                .isEqualTo(whole);
    }

    @Test
    void doubtsAnOldValueWithASectorOfZeros() throws Exception {
        byte[] file = member.commit();
        int sector = (positionOf(file, "old4") / 512 + 1) * 512;
        Arrays.fill(file, sector, sector + 512, (byte) 0);
        DatabaseSalvage salvage = member.salvage(file);

        assertThat(salvage.exact()).isEmpty();
        assertThat(uncertain(salvage.partial(true).orElseThrow())).containsExactly("old4");
    }

    @Test
    void staysExactIfNoOtherWriteCanHaveMadeALostRevision() throws Exception {
        member.database.set("auth", "authEnabled", new byte[] {1});
        member.update("lock", "first").log(Requests.update("old1", 1, value("conflict")));
        byte[] whole = member.updates("last", 6).commit();

        assertThat(member.bytesOf(member.salvage(zeroPageOf(whole.clone(), "first"))
                        .exact()
                        .orElseThrow()))
                .isEqualTo(whole);
    }

    @Test
    void keepsTheRevisionThatTheConditionsInTheLogProve(@TempDir Path directory) throws Exception {
        member.update("old29", "later");
        RebuiltDatabase partial = member.salvage(new byte[0]).partial(true).orElseThrow();

        var revisions = new StoredRevisions();
        try (var written = BoltDatabase.open(Files.write(directory.resolve("db"), member.bytesOf(partial)))) {
            written.walk(revisions);
        }
        assertThat(revisions.current()).isGreaterThanOrEqualTo(32);
        assertThat(partial.loss().orElseThrow().others()).anyMatch(line -> line.contains("--bump-revision"));
    }

    @Test
    void prefersItsOwnUsersToThoseOfASnapshotFromBeforeARestore(@TempDir Path directory) throws Exception {
        byte[] self = "{\"id\":7}".getBytes(StandardCharsets.UTF_8);
        member.database.set("members", "7", self).set("auth", "authEnabled", new byte[] {1});
        DatabaseSalvage salvage = member.salvage(zeroPageOf(member.commit(), "old4"));
        try (var before = new CraftedMember(directory).earlier("old", 30)) {
            Path snapshot =
                    before.database.set("members", "7", self).applied(2, 90_000).write(directory.resolve("db"));

            assertThat(salvage.add(member.channel(Files.readAllBytes(snapshot)), 7))
                    .isTrue();
        }

        assertThat(new String(member.bytesOf(salvage.partial(true).orElseThrow()), StandardCharsets.ISO_8859_1))
                .contains("authEnabled\1");
    }

    @Test
    void namesTheDatabaseOfAnotherCluster(@TempDir Path directory) throws Exception {
        try (var other = new CraftedMember(directory).earlier("old", 30).updates("foreign", 12)) {
            RebuiltDatabase partial =
                    member.salvage(other.commit()).partial(true).orElseThrow();

            assertThat(partial.loss().orElseThrow().others()).anyMatch(line -> line.contains("do not belong together"));
            assertThat(uncertain(partial)).containsAll(member.keysOf(partial).keySet());
        }
    }

    @Test
    void isNotExactWithTheLogOfADeposedLeader() throws Exception {
        member.logTerm = 1;
        DatabaseSalvage salvage = member.salvage(zeroPageOf(member.commit(), "new7"));

        assertThat(salvage.exact()).isEmpty();
        assertThat(salvage.partial(true).orElseThrow().loss().orElseThrow().others())
                .anyMatch(line -> line.contains("do not belong together"));
    }

    @Test
    void readsALeafWithAWrongCount() throws Exception {
        byte[] whole = member.commit();
        byte[] damaged = whole.clone();
        damaged[positionOf(whole, "old4") / PAGE * PAGE + 10] ^= 1;

        assertThat(member.salvage(damaged).exact()).isPresent();
        assertThat(member.bytesOf(member.salvage(damaged).exact().orElseThrow()))
                .isEqualTo(whole);
    }

    @Test
    void removesAKeyThatAStalePageHasBroughtBack() throws Exception {
        member.log(Requests.delete("old4")).database.change("-old4");
        member.log(Requests.delete("old5")).database.change("-old5");
        member.database.without(7, 7).without(47, 47).compaction("finishedCompactRev", 48);
        DatabaseSalvage salvage = member.updates("last", 3).salvage(member.commit());

        assertThat(salvage.exact()).isEmpty();
        assertThat(member.keysOf(salvage.partial(true).orElseThrow())).doesNotContainKey("old4");
    }

    /** The users show that the write of guest was refused. That of root may have had an old token. */
    @ParameterizedTest
    @CsvSource({"guest, true", "guest, false", "root, true", "root, false"})
    void givesNoRefusedWriteThePlaceOfOneThatTheLogHasLost(String sender, boolean pageLost) throws Exception {
        member.database.authenticating().user("guest");
        member.sender = sender;
        byte[] file =
                member.log(Requests.put("refused", "x")).updates("wanted", 9).commit();
        member.requests.subList(16, 25).clear();

        RebuiltDatabase partial = member.salvage(pageLost ? zeroPageOf(file, "wanted0") : file, false)
                .partial(false)
                .orElseThrow();

        assertThat(member.keysOf(partial).containsKey("wanted0")).isEqualTo(!pageLost);
        assertThat(member.keysOf(partial).containsKey("refused")).isEqualTo(pageLost && sender.equals("root"));
        assertThat(partial.loss().orElseThrow().lostChanges().getFirst().first())
                .isEqualTo(pageLost ? 47 : 56);
        assertThat(uncertain(partial)).containsExactly("refused");
    }

    @Test
    void repairsAValueThatTheLogHasBeforeAGap() throws Exception {
        byte[] file = member.commit();
        file[positionOf(file, "new4") + 100] ^= 1;
        member.unreadable = 1012;

        assertThat(member.keysOf(member.salvage(file, false).partial(false).orElseThrow())
                        .get("new4")
                        .equals(value("new4")))
                .isTrue();
    }

    @Test
    void removesAUserThatTheLogHasDeleted() throws Exception {
        member.database.authenticating().user("gone", "root");
        member.sender = "root";

        RebuiltDatabase partial = member.log(Requests.of(1101, "gone"))
                .salvage(member.commit())
                .partial(true)
                .orElseThrow();

        assertThat(member.clusterOf(partial).users()).hasToString("[root [root]]");
    }

    @Test
    void keepsTheOtherUsersAndAWayBackInIfRootIsDamaged() throws Exception {
        member.database.authenticating().user("app").user("web").set("authUsers", "root", new byte[9]);

        RebuiltDatabase partial = member.salvage(member.commit()).partial(true).orElseThrow();

        assertThat(member.clusterOf(partial).users()).hasToString("[app [], root [root], web []]");
        assertThat(member.clusterOf(partial).users().get(1).passwordHash()).isEmpty();
        assertThat(others(partial)).contains("some users are lost", "nobody can log in as root", "recover auth");
    }

    private static String others(RebuiltDatabase partial) {
        return String.join("\n", partial.loss().orElseThrow().others());
    }

    private static List<String> uncertain(RebuiltDatabase partial) {
        return partial.loss().orElseThrow().uncertain().stream()
                .map(key -> key.key().text())
                .toList();
    }
}

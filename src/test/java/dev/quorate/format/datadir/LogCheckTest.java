package dev.quorate.format.datadir;

import static dev.quorate.format.datadir.Requests.alarm;
import static dev.quorate.format.datadir.Requests.compact;
import static dev.quorate.format.datadir.Requests.delete;
import static dev.quorate.format.datadir.Requests.put;
import static dev.quorate.format.datadir.Requests.update;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.Integrity;
import dev.quorate.format.store.StoredMessage;
import dev.quorate.format.store.WrittenDatabase;
import dev.quorate.kernel.output.ProtobufMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The log begins at index 101, after the revisions 2 and 3. */
class LogCheckTest {

    private static final Integrity SOUND = new Integrity.Sound(true);

    private final WrittenDatabase database =
            new WrittenDatabase().change("old=1").change("older=1");
    private long term = 2;
    private long index = 100;
    private CraftedLog log;

    @TempDir
    private Path data;

    @BeforeEach
    void beginALog() throws IOException {
        log = new CraftedLog(data.resolve("member/wal"));
    }

    @Test
    void passesRequestsThatHaveFailedOrChangedNothing() throws Exception {
        applied(put("a", "1"), "a=1");
        logged(Requests.putWithLease("b", "1"));
        logged(update("a", 1, "2"));
        logged(update("a", 0, "1"));
        logged(delete("none"));
        applied(delete("old"), "-old");
        logged(update("a", 9, "3"));

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void findsThatTheLastPutIsMissing() throws Exception {
        applied(put("a", "1"), "a=1");
        logged(put("b", "1"));
        logged(alarm(0));

        assertThat(check()).isEqualTo(lacks(102));
    }

    @Test
    void findsThatTheLastTransactionIsMissingIfItsConditionHolds() throws Exception {
        applied(update("a", 0, "1"), "a=1");
        logged(update("old", 2, "2"));

        assertThat(check()).isEqualTo(lacks(102));
    }

    @Test
    void findsAMissingWriteAfterEtcdHasStartedAgain() throws Exception {
        applied(put("a", "1"), "a=1");
        logged(put("b", "1"));
        term++;
        applied(put("c", "1"), "c=1");

        assertThat(check()).isEqualTo(lacks(102));
    }

    @Test
    void doesNotExpectEntriesThatWereNotAppliedYet() throws Exception {
        applied(put("a", "1"), "a=1");
        log.entry(2, 102, Requests.sentBy(put("b", "1"), "", 0));

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void findsAnotherValueThanThatOfAPut() throws Exception {
        applied(put("a", "1"), "a=7");
        applied(put("b", "1"), "b=1");

        assertThat(check()).isEqualTo(lacks(101));
    }

    @Test
    void findsAnotherValueThanThatOfATransaction() throws Exception {
        for (int i = 0; i < 20; i++) {
            applied(update("old", database.modRevision("old"), "v" + i), "old=v" + i);
        }
        applied(update("a", 0, "1"), "a=7");
        applied(update("b", 0, "1"), "b=1");

        assertThat(check())
                .isEqualTo(new Integrity.Damaged("has a change at revision 24 that differs from the write-ahead log"));
    }

    @Test
    void findsAnotherValueEarlyInTheLog() throws Exception {
        applied(update("old", 2, "2"), "old=2");
        applied(update("older", 3, "2"), "older=7");
        applied(update("a", 0, "1"), "a=1");

        assertThat(check())
                .isEqualTo(new Integrity.Damaged("has a change at revision 5 that differs from the write-ahead log"));
    }

    @Test
    void allowsALogThatBeginsWithTheLoserOfAConflict() throws Exception {
        database.change("old=2").change("older=7");
        logged(update("older", 3, "2"));
        applied(update("a", 0, "1"), "a=1");

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void allowsALogThatBeginsWithARepeatedUpdate() throws Exception {
        database.change("old=2").change("older=7");
        logged(update("old", 2, "2"));
        applied(update("a", 0, "1"), "a=1");

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void findsAnotherValueBeforeTheCompaction() throws Exception {
        applied(put("a", "1"), "a=7");
        applied(put("b", "1"), "b=1");
        compacted(5);

        assertThat(check())
                .isEqualTo(new Integrity.Damaged("has a change at revision 4 that differs from the write-ahead log"));
    }

    @Test
    void expectsOnlyThePutsAfterTheCompaction() throws Exception {
        applied(put("a", "1"), "a=1");
        applied(delete("a"), "-a");
        compacted(5);
        database.without(4, 5);
        assertThat(check()).isEqualTo(SOUND);

        beginALog();
        compacted(5);
        logged(put("b", "1"));
        assertThat(check()).isEqualTo(lacks(index));
    }

    @Test
    void doesNotTakeFailedRepetitionsForTheRequestsOfOlderRevisions() throws Exception {
        for (int i = 0; i < 30; i++) {
            database.change("key" + i + "=1");
            logged(update("key" + i, 0, i == 29 ? "2" : "1"));
        }

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void allowsPutsThatAnAlarmHasRefused() throws Exception {
        logged(put("a", "1"));
        logged(alarm(2));
        applied(put("b", "1"), "b=1");

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void allowsPutsThatAuthenticationHasRefused() throws Exception {
        logged(put("a", "1"));
        logged(Requests.disableAuthentication());

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void expectsOnlyThePutsOfRootWithACurrentTokenIfAuthenticationIsEnabled() throws Exception {
        database.authenticating().number("auth", "authRevision", 8);
        log.entry(2, ++index, Requests.sentBy(put("a", "1"), "root", 8));
        log.entry(2, ++index, Requests.sentBy(put("b", "1"), "root", 7));
        log.entry(2, ++index, Requests.sentBy(put("c", "1"), "app", 8));

        assertThat(check()).isEqualTo(lacks(101));
    }

    /** Only a later put that etcd has stored shows that the token was not outdated yet. */
    @ParameterizedTest
    @CsvSource({"7, b, false", "8, b, true", "7, a, true"})
    void findsThatADeletionLacksItsLastKeyAlthoughUsersChangedLater(long token, String later, boolean sound)
            throws Exception {
        database.authenticating().number("auth", "authRevision", 8);
        database.change("a=1").change("-old").change(later + "=1");
        log.entry(2, ++index, Requests.sentBy(put("a", "1"), "root", 7));
        log.entry(2, ++index, Requests.sentBy(Requests.of(5, "o", "p"), "root", 7));
        log.entry(2, ++index, Requests.sentBy(put(later, "1"), "root", token));

        assertThat(check())
                .isEqualTo(
                        sound
                                ? SOUND
                                : new Integrity.Damaged("still has a value that log entry 102 deleted or replaced"));
    }

    @Test
    void doesNotExpectEntriesThatWereOverwritten() throws Exception {
        logged(put("a", "1"));
        logged(put("b", "1"));
        term++;
        index -= 2;
        applied(put("c", "1"), "c=1");
        applied(put("d", "1"), "d=1");

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void allowsRevisionsWhoseEntriesForceNewClusterHasReplaced() throws Exception {
        applied(put("a", "1"), "a=1");
        applied(put("b", "1"), "b=1");
        term++;
        index--;
        logged(put("skipped", "1"));
        applied(put("c", "1"), "c=1");

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void allowsRevisionsThatTheLogHasLostBeforeANewTerm() throws Exception {
        applied(put("a", "1"), "a=1");
        database.change("b=1");
        term++;
        applied(put("c", "1"), "c=1");

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void allowsPutsThatEtcdHasSkippedBecauseItsLogHadLostItsEnd() throws Exception {
        applied(put("a", "1"), "a=1");
        database.change("b=1").change("c=1");
        term++;
        logged(put("skipped", "1"));
        applied(put("d", "1"), "d=1");

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void findsAnotherValueInTheFirstWriteOfATerm() throws Exception {
        applied(put("a", "1"), "a=1");
        term++;
        applied(put("b", "1"), "b=7");

        assertThat(check()).isEqualTo(lacks(102));
    }

    @Test
    void doesNotExpectPutsFromBeforeTheRevisionWasRaisedInPlace() throws Exception {
        applied(put("a", "1"), "a=1");
        database.raise(1000);
        applied(put("b", "1"), "b=1");

        assertThat(check()).isEqualTo(SOUND);
    }

    @Test
    void doesNotCompareWithALogThatHasAnotherEntryAtTheIndexOfTheDatabase() throws Exception {
        logged(put("a", "1"));
        term++;

        assertThat(check()).isEqualTo(new Integrity.Sound(false));
    }

    @Test
    void leavesNoDatabaseToRecoverFromIfItDisagreesWithTheLog() throws Exception {
        index = 0;
        logged(put("a", "1"));
        check();

        DataDirectory found = examine(Long.MAX_VALUE);

        assertThat(found.damage()).hasValue("the database lacks the write of log entry 1, or has another value for it");
        assertThat(found.database()).isEmpty();
        assertThat(found.integrity()).isEqualTo(lacks(1));
    }

    @Test
    void saysThatALargeDatabaseWasNotChecked() throws Exception {
        index = 0;
        for (int i = 0; i < 20; i++) {
            applied(put("a", "1"), "a=" + "x".repeat(100_000));
        }
        check();

        assertThat(examine(1 << 20).integrity()).isEqualTo(new Integrity.NotChecked("is larger than 1 MiB"));
    }

    @Test
    void checksALargeDatabaseWhoseKeysFitOnOnePage() throws Exception {
        index = 0;
        database.set("other", "large", new byte[2 << 20]);
        logged(put("a", "1"));
        check();

        assertThat(examine(1 << 20).integrity()).isEqualTo(lacks(1));
    }

    /** Additions, deletions, passwords, roles and permissions. The first request of each row agrees with the database. */
    @ParameterizedTest
    @CsvSource({
        "1100, app, other",
        "1101, other, app",
        "1103, app::aGFzaA==, app::bmV3",
        "1104, app:reader, app:spare",
        "1105, app:spare, app:reader",
        "1200, spare, other",
        "1201, other, spare",
        "1204, reader:x, reader:k"
    })
    void comparesUsersAndRoles(int kind, String applied, String lost) throws Exception {
        database.user("app", "reader").role("reader").role("spare");
        logged(Requests.of(kind, applied.split(":")));
        assertThat(check()).isEqualTo(SOUND);

        beginALog();
        logged(Requests.of(kind, lost.split(":")));
        assertThat(check().toString())
                .contains("lacks the change that log entry 102 made to the " + (kind < 1200 ? "user" : "role"));
    }

    @ParameterizedTest
    @CsvSource({"root, false", "admin, false", "app, true", "promoted, true", "'', true"})
    void expectsOnlyTheChangesOfAdministrators(String sender, boolean sound) throws Exception {
        database.authenticating().user("app").user("admin", "root").user("promoted", "root");
        log.entry(2, ++index, Requests.sentBy(Requests.of(1101, "app"), sender, 1));
        log.entry(2, ++index, Requests.sentBy(Requests.of(1104, "promoted", "root"), "root", 1));

        assertThat(check().equals(SOUND)).isEqualTo(sound);
    }

    @Test
    void allowsChangesOfUsersThatFailedOrWereUndone() throws Exception {
        database.user("app").role("late");
        logged(Requests.of(1101, "app"));
        logged(Requests.of(1103, "app", "", "bmV3"));
        logged(Requests.of(1100, "app"));
        logged(Requests.of(1104, "app", "late"));
        logged(Requests.of(1104, "app", "none"));
        logged(Requests.of(1200, "late"));
        logged(Requests.of(1100, ""));

        assertThat(check()).isEqualTo(SOUND);
    }

    @ParameterizedTest
    @CsvSource({"7, 8, true", "9, 8, false", "7, 7, false"})
    void comparesLeases(long granted, long revoked, boolean sound) throws Exception {
        database.lease(7);
        logged(Requests.grant(granted));
        logged(Requests.revoke(revoked));

        assertThat(check().equals(SOUND)).isEqualTo(sound);
    }

    static Stream<ProtobufMessage> deletions() {
        return Stream.of(
                delete("old"), Requests.of(5, "o", "olde"), Requests.deleteAt("old", 2), update("old", 2, "2"));
    }

    @ParameterizedTest
    @MethodSource("deletions")
    void findsAKeyThatACompactionShouldHaveRemoved(ProtobufMessage deletion) throws Exception {
        applied(deletion, "-old");
        applied(put("a", "1"), "a=1");
        compacted(5);
        database.without(4, 4);

        assertThat(check())
                .isEqualTo(new Integrity.Damaged("still has a value that log entry 101 deleted or replaced"));
    }

    @Test
    void findsThatAKeyFromBeforeTheCompactionIsMissing() throws Exception {
        applied(put("a", "1"), "a=1");
        applied(put("b", "1"), "b=1");
        compacted(5);
        database.without(4, 4);

        assertThat(check()).isEqualTo(lacks(101));
    }

    @ParameterizedTest
    @CsvSource({"1, false", "7, false", "1, true", "7, true"})
    void comparesValuesUpToTheDamageOfTheLog(int stored, boolean goesOn) throws Exception {
        applied(put("a", "1"), "a=" + stored);
        applied(put("b", "1"), "b=1");
        applied(put("c", "1"), "c=1");
        database.change("unreadable=1");
        index++;
        if (goesOn) {
            applied(put("d", "1"), "d=1");
        }

        assertThat(check()).isEqualTo(stored == 1 ? new Integrity.Sound(goesOn) : lacks(101));
    }

    @Test
    void doesNotPreferTheStartOfALogToADamagedDatabaseThatGoesFurther() throws Exception {
        index = 0;
        applied(put("a", "1"), "a=7");
        applied(put("b", "1"), "b=1");
        applied(put("c", "1"), "c=1");
        index += 5;

        assertThat(check()).isEqualTo(lacks(1));
        assertThat(examine(Long.MAX_VALUE).part()).isEmpty();
    }

    @Test
    void findsWhatWasCommittedAfterALostSector() throws Exception {
        Path file = log.entry(2, 1)
                .state(2, 0, 1)
                .entry(2, 2, 2000)
                .entry(2, 3)
                .state(2, 0, 3)
                .end();
        byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, 512, 1024, (byte) 0);
        Files.write(file, bytes);
        MemberLog readable = examine(Long.MAX_VALUE).log();

        assertThat(readable.commitIndex()).isEqualTo(1);
        assertThat(DataDirectories.local().lastCommitted(readable)).isEqualTo(3);
    }

    @Test
    void forgetsADeletionTogetherWithThePutThatUndidIt() throws Exception {
        var state = new LoggedState();
        for (int entry = 1; entry < LoggedKeys.MAX_SIZE * 3 / 5; entry++) {
            ProtobufMessage request = switch (entry) {
                case 1 -> delete("back");
                case 2 -> put("back", "");
                case LoggedKeys.MAX_SIZE * 9 / 20 -> delete("gone");
                default -> put("k" + entry, "");
            };
            byte[] bytes = Requests.sentBy(request, "", 0);
            state.add(entry, StoredMessage.of(new Slice(bytes, 0, bytes.length)));
        }

        assertThat(state.keys().kept().containsKey(Bytes.of("back"))).isFalse();
        assertThat(Stream.of("back", "gone", "gone2")
                        .filter(key -> state.keys()
                                .removalOf(Bytes.of(key), 2, () -> 0)
                                .isPresent()))
                .containsExactly("gone");
    }

    /** All members of a cluster can have such a key, and none of them could then be started. */
    @Test
    void holdsAnOldKeyWithoutItsLeaseOnlyAgainstACopy() throws Exception {
        index = 0;
        database.change("lock=1=77");
        applied(put("a", "1"), "a=1");
        check();

        assertThat(examine(Long.MAX_VALUE).integrity()).isEqualTo(SOUND);
        assertThat(DataDirectories.local()
                        .examineCopy(data.resolve("member"), data.resolve("member/wal"))
                        .orElseThrow()
                        .integrity()
                        .toString())
                .contains("lease 000000000000004d");
    }

    private DataDirectory examine(long largest) throws InterruptedException {
        return DataDirectories.local()
                .examine(data, data.resolve("member/wal"), largest)
                .orElseThrow();
    }

    private void logged(ProtobufMessage request) {
        log.entry(term, ++index, Requests.sentBy(request, "", 0));
    }

    private void applied(ProtobufMessage request, String change) {
        logged(request);
        database.change(change);
    }

    private void compacted(long revision) {
        logged(compact(revision));
        database.compaction("finishedCompactRev", revision);
    }

    private static Integrity lacks(long entry) {
        return new Integrity.Damaged("lacks the write of log entry " + entry + ", or has another value for it");
    }

    private Integrity check() throws Exception {
        log.end();
        Path file = Files.createDirectories(data.resolve("member/snap")).resolve("db");
        try (BoltDatabase open = BoltDatabase.open(database.applied(term, index).write(file))) {
            return DataDirectories.local().check(open, data.resolve("member/wal"));
        }
    }
}

package dev.quorate.session.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.OperationResponse;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.PutResponse;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import dev.quorate.base.job.JobScope;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.MovableClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UndoJournalTest {

    private static final long CLUSTER = 0xc1;
    private static final int LARGEST_FILE = 1 << 20;
    private static final String OLD_WRITE = "c1 5 5 61 \n";

    @TempDir
    Path directory;

    private final MovableClock clock = new MovableClock(Instant.EPOCH);

    @Test
    void keepsTheWritesOfOneTransactionInOneFile() throws IOException {
        UndoJournal journal = journal();
        Path file =
                directory.resolve("journal").resolve(Long.toHexString(CLUSTER)).resolve("undo");
        Files.createDirectories(file.getParent());
        Files.writeString(file, OLD_WRITE.repeat(LARGEST_FILE / OLD_WRITE.length()));

        put(journal, 7, "a", "b");

        assertThat(journal.last(CLUSTER))
                .extracting(UndoJournal.Write::range)
                .containsExactly(KeyRange.single(Bytes.of("a")), KeyRange.single(Bytes.of("b")));
        assertThat(file.resolveSibling("undo.old")).doesNotExist();

        put(journal, 8, "c", "d");

        assertThat(journal.last(CLUSTER))
                .extracting(UndoJournal.Write::range)
                .containsExactly(KeyRange.single(Bytes.of("c")), KeyRange.single(Bytes.of("d")));
        assertThat(file.resolveSibling("undo.old")).exists();
    }

    @Test
    void findsAllWritesOfACommandThoughAnotherWroteBetweenThem() {
        UndoJournal journal = journal();
        UndoJournal.Entry job = journal.begin();

        put(journal, 6, "before");
        job.add(new ResponseHeader(CLUSTER, 1, 7, 2), KeyRange.single(Bytes.of("a")));
        put(journal, 8, "between");
        job.add(new ResponseHeader(CLUSTER, 1, 9, 2), KeyRange.single(Bytes.of("b")));

        assertThat(journal.last(CLUSTER))
                .extracting(UndoJournal.Write::revision)
                .containsExactly(7L, 9L);
    }

    @Test
    void theLastLineIsTheOneTypedLastThoughAJobWroteLater() {
        UndoJournal journal = journal();
        JobScope earlier = new JobScope(clock, clock);
        clock.advance(Duration.ofSeconds(1));

        put(journal, 6, "typed");
        List<UndoJournal.Write> inJob = putIn(earlier, journal, 7);

        assertThat(journal.last(CLUSTER))
                .extracting(UndoJournal.Write::revision)
                .containsExactly(6L);
        assertThat(inJob).extracting(UndoJournal.Write::revision).containsExactly(7L);

        clock.advance(Duration.ofSeconds(1));
        putIn(new JobScope(clock, clock), journal, 8);
        putIn(earlier, journal, 9);

        assertThat(journal.last(CLUSTER))
                .extracting(UndoJournal.Write::revision)
                .containsExactly(8L);
    }

    @Test
    void recordsAWriteThatEndsAsCtrlCIsPressed() {
        UndoJournal journal = journal();
        put(journal, 6, "before");

        Thread.currentThread().interrupt();
        try {
            put(journal, 7, "interrupted");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(journal.last(CLUSTER))
                .extracting(UndoJournal.Write::revision)
                .containsExactly(7L);
    }

    @Test
    void offersNeitherAnEarlierCommandNorAPartOfOneThatCouldNotBeRecorded() throws IOException {
        UndoJournal journal = journal();
        Path file =
                directory.resolve("journal").resolve(Long.toHexString(CLUSTER)).resolve("undo");
        Files.createDirectories(file.resolveSibling("undo.old").resolve("prevents the rotation"));
        Files.writeString(file, OLD_WRITE.repeat(LARGEST_FILE / OLD_WRITE.length() + 1));
        UndoJournal.Entry command = journal.begin();

        command.add(new ResponseHeader(CLUSTER, 1, 7, 2), KeyRange.single(Bytes.of("a")));
        assertThat(journal.last(CLUSTER)).isEmpty();

        command.add(new ResponseHeader(CLUSTER, 1, 8, 2), KeyRange.single(Bytes.of("b")));
        assertThat(journal.last(CLUSTER)).isEmpty();

        put(journal, 9, "next");
        assertThat(journal.last(CLUSTER))
                .extracting(UndoJournal.Write::revision)
                .containsExactly(9L);
    }

    private UndoJournal journal() {
        StateDirectory stateDirectory = new StateDirectory(directory);
        Sessions sessions = new Sessions(new SessionResolver(Map.of(), new ContextStore(stateDirectory)).forOneLine());
        return new UndoJournal(stateDirectory, sessions, clock);
    }

    /** Returns the last writes as the job sees them. */
    private static List<UndoJournal.Write> putIn(JobScope job, UndoJournal journal, long revision) {
        return job.run(() -> {
            put(journal, revision, "job");
            return journal.last(CLUSTER);
        });
    }

    /** Records a transaction that wrote {@code keys}. */
    private static void put(UndoJournal journal, long revision, String... keys) {
        ResponseHeader header = new ResponseHeader(CLUSTER, 1, revision, 2);
        List<Operation> puts = List.of(keys).stream()
                .<Operation>map(key -> new Operation.Put(PutRequest.of(Bytes.of(key), Bytes.of("v"))))
                .toList();
        OperationResponse written = new OperationResponse.Put(new PutResponse(header, Optional.empty()));
        journal.recorded(
                new TxnResponse(header, true, List.of(written, written)), new TxnRequest(List.of(), puts, List.of()));
    }
}

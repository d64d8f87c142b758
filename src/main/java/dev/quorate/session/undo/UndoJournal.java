package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.DeleteResponse;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.OperationResponse;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.PutResponse;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.job.JobScope;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records which revisions the operator's own commands wrote, and in which key ranges. There is one file for each cluster,
 * and each write adds a line to it. The journal is kept when the console ends, and groups the writes of the same command.
 *
 * @param clock the real time, as jobs have it
 */
public record UndoJournal(StateDirectory stateDirectory, Sessions sessions, Clock clock) {

    private static final String FILE = "undo";

    /** Enough for about ten thousand writes. A larger file is renamed, which replaces the one that was renamed before. */
    private static final long LARGEST_FILE = 1 << 20;

    /**
     * A single write. The previous state of {@code range} is in etcd's history, at the revision before.
     *
     * @param entry the first revision that the same command wrote
     */
    public record Write(long cluster, long entry, long revision, KeyRange range) {

        private String text() {
            return String.join(
                    " ",
                    Long.toHexString(cluster),
                    Long.toString(entry),
                    Long.toString(revision),
                    hex(range.key()),
                    hex(range.end()));
        }

        private static Write parse(String[] words) {
            return new Write(
                    Long.parseUnsignedLong(words[0], 16),
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    new KeyRange(bytes(words[3]), bytes(words[4])));
        }

        private static String hex(Bytes bytes) {
            return HexFormat.of().formatHex(bytes.unsafeArray());
        }

        private static Bytes bytes(String hex) {
            return Bytes.wrap(HexFormat.of().parseHex(hex));
        }
    }

    /**
     * A line of the journal.
     *
     * @param typed when the write was made or, for a job, when the job was started; in milliseconds since 1970
     */
    private record Row(Write write, long typed, boolean job) {

        String text() {
            return write.text() + " " + typed + (job ? " job" : " line");
        }

        /** Earlier releases wrote only the five words of the write. */
        static Row parse(String line) {
            String[] words = line.split(" ", -1);
            return switch (words.length) {
                case 5 -> new Row(Write.parse(words), 0, false);
                case 7 -> new Row(Write.parse(words), Long.parseLong(words[5]), words[6].equals("job"));
                default -> throw new IllegalArgumentException("five or seven words expected");
            };
        }
    }

    /** The writes of one command, which may need several transactions. */
    final class Entry {
        private long first;
        private boolean complete = true;

        private Entry() {}

        /** @param header of the response to a write that changed something in {@code range} */
        void add(ResponseHeader header, KeyRange range) {
            boolean begins = first == 0;
            first = begins ? header.revision() : first;
            complete = complete && append(new Write(header.clusterId(), first, header.revision(), range), begins);
        }
    }

    /** Records a put, and returns its response. */
    public PutResponse recorded(PutResponse response, PutRequest request) {
        begin().add(response.header(), KeyRange.single(request.key()));
        return response;
    }

    /** Records a deletion, unless it found no keys, and returns its response. */
    public DeleteResponse recorded(DeleteResponse response, DeleteRequest request) {
        if (response.deleted() > 0) {
            begin().add(response.header(), request.range());
        }
        return response;
    }

    /** Records everything that a transaction wrote, and returns its response. */
    public TxnResponse recorded(TxnResponse response, TxnRequest request) {
        Entry entry = begin();
        WrittenRanges.written(response, request).forEach(range -> entry.add(response.header(), range));
        return response;
    }

    /** Where the keys that were deleted at {@code revision} are kept, if they are. */
    public UndoFile deleted(long cluster, long revision) {
        return UndoFile.in(file(cluster).resolveSibling("deleted"), cluster, revision);
    }

    /** The file from which {@code writes} of one command can be undone without etcd's history. */
    public Optional<UndoFile> fileOf(List<Write> writes) {
        Write first = writes.getFirst();
        UndoFile file = deleted(first.cluster(), first.revision());
        return writes.size() == 1 && file.holds(first.range()) ? Optional.of(file) : Optional.empty();
    }

    Entry begin() {
        return new Entry();
    }

    /**
     * Returns false if the journal cannot be written. The write does not fail then, but the journal is deleted, so that no earlier
     * write is undone in its place.
     *
     * @param begins whether it is the first write of its command: all of them must be in the same file
     */
    private boolean append(Write write, boolean begins) {
        Path file = file(write.cluster());
        try {
            if (begins && Files.exists(file) && Files.size(file) > LARGEST_FILE) {
                Files.move(file, file.resolveSibling(FILE + ".old"), StandardCopyOption.REPLACE_EXISTING);
            }
            long typed = JobScope.start().orElseGet(clock::instant).toEpochMilli();
            PrivateFiles.append(file, new Row(write, typed, JobScope.isActive()).text() + "\n");
            return true;
        } catch (IOException _) {
            var _ = file.toFile().delete(); // if this fails too, last refuses
            return false;
        }
    }

    /** The cluster's own directory if the cluster has a name, else one named after its ID. */
    private Path file(long cluster) {
        Path journal = sessions.current()
                .cluster()
                .map(name -> stateDirectory.cluster(name).resolve("journal"))
                .orElseGet(() -> stateDirectory.directory().resolve("journal").resolve(Long.toHexString(cluster)));
        return journal.resolve(FILE);
    }

    private static List<String> lines(Path file) {
        if (!Files.exists(file)) {
            return List.of();
        }
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read " + file + ": " + e.getMessage());
        }
    }

    private static Row parsed(String line, Path file) {
        try {
            return Row.parse(line);
        } catch (IllegalArgumentException e) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    file + " is damaged: it contains the line \"" + line + "\"",
                    "delete the file; kv revert KEY --rev N works without it");
        }
    }

    /**
     * The writes of the last command that wrote to {@code cluster}, in order; empty if none is known. Writes of jobs and other
     * consoles may lie between them. A job counts from when it was started, however late it writes, and itself gets its own writes.
     */
    public List<Write> last(long cluster) {
        Path file = file(cluster);
        if (Files.exists(file) && !Files.isWritable(file.resolveSibling(""))) {
            throw OperatorException.of(
                    ExitCode.IO,
                    "the directory of " + file + " is not writable, so the last write may not have been recorded",
                    "run kv history KEY to see the revisions of a key, then kv revert KEY --rev N to restore one");
        }
        List<String> lines = lines(file).reversed();
        Supplier<Stream<Row>> newestFirst = () -> lines.stream()
                .map(line -> parsed(line, file))
                .filter(row -> row.write().cluster() == cluster);
        return JobScope.start()
                .flatMap(start -> newestFirst
                        .get()
                        .filter(row -> row.job() && row.typed() == start.toEpochMilli())
                        .findFirst())
                .or(() -> typedLast(newestFirst.get().iterator()))
                .map(row -> writesOf(
                        row.write().entry(), newestFirst.get().map(Row::write).iterator()))
                .orElse(List.of());
    }

    /** When the operator's lines made which revisions of {@code cluster}. Jobs are left out: they have only the time of their start. */
    public Map<Long, Instant> times(long cluster) {
        Path file = file(cluster);
        return lines(file).stream()
                .map(line -> parsed(line, file))
                .filter(row -> row.write().cluster() == cluster && !row.job() && row.typed() > 0)
                .collect(Collectors.toMap(
                        row -> row.write().revision(), row -> Instant.ofEpochMilli(row.typed()), (_, later) -> later));
    }

    /** Times are compared only with those of jobs, so that a clock that is set back does not reorder other lines. */
    private static Optional<Row> typedLast(Iterator<Row> newestFirst) {
        List<Row> candidates = new ArrayList<>();
        while (newestFirst.hasNext()
                && (candidates.isEmpty() || candidates.getLast().job())) {
            candidates.add(newestFirst.next());
        }
        return candidates.stream().reduce((newer, older) -> older.typed() > newer.typed() ? older : newer);
    }

    private static List<Write> writesOf(long entry, Iterator<Write> newestFirst) {
        Deque<Write> writes = new ArrayDeque<>();
        while (newestFirst.hasNext()) {
            Write write = newestFirst.next();
            if (write.entry() == entry) {
                writes.addFirst(write);
            } else if (!writes.isEmpty() && writes.getFirst().revision() == entry) {
                break;
            }
        }
        return List.copyOf(writes);
    }

    /** Finds the ranges that a transaction changed. A transaction that changes nothing creates no revision. */
    private static final class WrittenRanges {

        private static Stream<KeyRange> written(TxnResponse response, TxnRequest request) {
            List<Operation> operations = response.succeeded() ? request.success() : request.failure();
            int answered = Math.min(operations.size(), response.responses().size());
            return IntStream.range(0, answered)
                    .boxed()
                    .flatMap(index ->
                            written(operations.get(index), response.responses().get(index)));
        }

        private static Stream<KeyRange> written(Operation operation, OperationResponse response) {
            if (operation instanceof Operation.Put put) {
                return Stream.of(KeyRange.single(put.request().key()));
            }
            if (operation instanceof Operation.Delete delete
                    && response instanceof OperationResponse.Delete answer
                    && answer.response().deleted() > 0) {
                return Stream.of(delete.request().range());
            }
            if (operation instanceof Operation.Transaction nested
                    && response instanceof OperationResponse.Transaction answer) {
                return written(answer.response(), nested.request());
            }
            return Stream.empty();
        }
    }
}

package dev.quorate.undo;

import dev.quorate.etcd.Bytes;
import dev.quorate.etcd.DeleteRequest;
import dev.quorate.etcd.DeleteResponse;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.PutRequest;
import dev.quorate.etcd.PutResponse;
import dev.quorate.etcd.ResponseHeader;
import dev.quorate.etcd.TxnRequest;
import dev.quorate.etcd.TxnResponse;
import dev.quorate.failure.ExitCode;
import dev.quorate.failure.OperatorException;
import dev.quorate.files.PrivateFiles;
import dev.quorate.session.QuorateHome;
import dev.quorate.session.Sessions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;

/**
 * Records which revisions the operator's own commands wrote, and in which key ranges. There is one file for each cluster,
 * and each write adds a line to it. The journal is kept when the console ends, and groups the writes of the same command.
 */
public final class UndoJournal {

    private static final String FILE = "undo";

    /** Enough for about ten thousand writes. A larger file is renamed, which replaces the one that was renamed before. */
    private static final long LARGEST_FILE = 1 << 20;

    private final QuorateHome home;
    private final Sessions sessions;

    public UndoJournal(QuorateHome home, Sessions sessions) {
        this.home = home;
        this.sessions = sessions;
    }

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

        private static Write parse(String line) {
            String[] words = line.split(" ", -1);
            if (words.length != 5) {
                throw new IllegalArgumentException("five words expected");
            }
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

    /** The writes of one command, which may need several transactions. */
    final class Entry {
        private long first;

        private Entry() {}

        /** @param header of the response to a write that changed something in {@code range} */
        void add(ResponseHeader header, KeyRange range) {
            boolean begins = first == 0;
            first = begins ? header.revision() : first;
            append(new Write(header.clusterId(), first, header.revision(), range), begins);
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
        WrittenRanges.of(response, request).forEach(range -> entry.add(response.header(), range));
        return response;
    }

    /** Where the keys that were deleted at {@code revision} are kept, if they are. */
    public UndoFile deleted(long cluster, long revision) {
        return UndoFile.in(file(cluster).resolveSibling("deleted"), cluster, revision);
    }

    Entry begin() {
        return new Entry();
    }

    /**
     * If the journal cannot be written, the write cannot be undone, but it does not fail.
     *
     * @param begins whether it is the first write of its command: all of them must be in the same file
     */
    private void append(Write write, boolean begins) {
        Path file = file(write.cluster());
        try {
            if (begins && Files.exists(file) && Files.size(file) > LARGEST_FILE) {
                Files.move(file, file.resolveSibling(FILE + ".old"), StandardCopyOption.REPLACE_EXISTING);
            }
            PrivateFiles.append(file, write.text() + "\n");
        } catch (IOException e) {
            return;
        }
    }

    /** The cluster's own directory if the cluster has a name, else one named after its ID. */
    private Path file(long cluster) {
        Path journal = sessions.current()
                .cluster()
                .map(name -> home.cluster(name).resolve("journal"))
                .orElseGet(() -> home.directory().resolve("journal").resolve(Long.toHexString(cluster)));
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

    private static Write parsed(String line, Path file) {
        try {
            return Write.parse(line);
        } catch (IllegalArgumentException e) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    file + " is damaged: it has a line \"" + line + "\"",
                    "remove the file; kv revert KEY --rev N needs none");
        }
    }

    /**
     * The writes of the last command that wrote to {@code cluster}, in order; empty if none is known. Writes of jobs and other
     * consoles may lie between them.
     */
    public List<Write> last(long cluster) {
        Path file = file(cluster);
        Deque<Write> last = new ArrayDeque<>();
        for (String line : lines(file).reversed()) {
            Write write = parsed(line, file);
            boolean same = last.isEmpty() || last.getFirst().entry() == write.entry();
            if (write.cluster() == cluster
                    && !same
                    && last.getFirst().revision() == last.getFirst().entry()) {
                break;
            }
            if (write.cluster() == cluster && same) {
                last.addFirst(write);
            }
        }
        return List.copyOf(last);
    }
}

package dev.quorate.feature.data.kv.file;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.environment.HeapLimit;
import dev.quorate.base.files.PrivateFiles;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Sorts any number of entries by key, with a merge sort in temporary files. The files have no name once they are open, so none is
 * left if the process is killed. Only one iterator can be used at a time.
 */
final class SortedEntries implements Iterable<KeyEntry>, AutoCloseable {

    private static final Comparator<KeyEntry> ORDER =
            Comparator.comparing(KeyEntry::key).thenComparingInt(KeyEntry::line);

    /** The memory that an entry needs in addition to its key and value. */
    private static final int OVERHEAD = 100;

    private final Path directory;
    private final int bytesInMemory;
    private final List<KeyEntry> inMemory = new ArrayList<>();
    private final List<Run> runs = new ArrayList<>();
    private final HeapLimit heap = new HeapLimit();
    private long bytes;

    /** A file of sorted entries. */
    private record Run(FileChannel file, int count) {}

    /** The next entry of a run, and the entries after it. */
    private record Head(KeyEntry entry, Iterator<KeyEntry> rest) {}

    SortedEntries(Path directory, int bytesInMemory) {
        this.directory = directory;
        this.bytesInMemory = bytesInMemory;
    }

    /** @throws UncheckedIOException if a temporary file cannot be written */
    void add(KeyEntry entry) {
        inMemory.add(entry);
        bytes += OVERHEAD + entry.key().length() + entry.value().length();
        if (bytes > bytesInMemory) {
            try {
                writeRun();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void writeRun() throws IOException {
        PrivateFiles.createDirectory(directory);
        FileChannel file = FileChannel.open(
                Files.createTempFile(directory, "import-", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        runs.add(new Run(file, inMemory.size()));
        inMemory.sort(ORDER);
        var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
        for (KeyEntry entry : inMemory) {
            for (Bytes part : List.of(entry.key(), entry.value())) {
                out.writeInt(part.length());
                out.write(part.unsafeArray());
            }
            out.writeInt(entry.line());
            out.writeLong(entry.lease());
        }
        out.flush();
        inMemory.clear();
        bytes = 0;
        heap.enforce();
    }

    @Override
    public Iterator<KeyEntry> iterator() {
        inMemory.sort(ORDER);
        Queue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::entry, ORDER));
        advance(inMemory.iterator(), heads);
        runs.forEach(run -> advance(entries(run), heads));
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !heads.isEmpty();
            }

            @Override
            public KeyEntry next() {
                Head first = heads.remove();
                advance(first.rest(), heads);
                if (!runs.isEmpty()) {
                    heap.enforce();
                }
                return first.entry();
            }
        };
    }

    private static void advance(Iterator<KeyEntry> entries, Queue<Head> heads) {
        if (entries.hasNext()) {
            heads.add(new Head(entries.next(), entries));
        }
    }

    private static Iterator<KeyEntry> entries(Run run) {
        try {
            var in = new DataInputStream(
                    new BufferedInputStream(Channels.newInputStream(run.file().position(0))));
            return Stream.generate(() -> read(in)).limit(run.count()).iterator();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KeyEntry read(DataInputStream in) {
        try {
            return new KeyEntry(
                    Bytes.wrap(in.readNBytes(in.readInt())),
                    Bytes.wrap(in.readNBytes(in.readInt())),
                    in.readInt(),
                    in.readLong());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        for (Run run : runs) {
            run.file().close();
        }
    }
}

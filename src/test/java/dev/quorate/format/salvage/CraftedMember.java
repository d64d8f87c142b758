package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.datadir.LogEntries;
import dev.quorate.format.datadir.Requests;
import dev.quorate.format.store.DatabaseCheck;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.format.store.StoredKey;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.format.store.StoredMessage;
import dev.quorate.format.store.WrittenDatabase;
import dev.quorate.kernel.output.ProtobufMessage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A database and the requests of its log, written together. Each value fills about a third of a page. */
final class CraftedMember implements AutoCloseable {
    static final int PAGE = 4096;

    final WrittenDatabase database = new WrittenDatabase().withBuckets(BucketDirectory.NAMES);
    final List<byte[]> requests = new ArrayList<>();

    private final Path directory;
    private final List<FileChannel> open = new ArrayList<>();
    private int files;

    /** The database is of term 2. */
    long logTerm = 2;

    String sender = "";

    /** The index of an entry that cannot be read. */
    long unreadable;

    CraftedMember(Path directory) {
        this.directory = directory;
    }

    static String value(String mark) {
        return "<" + mark + ">" + "v".repeat(1200);
    }

    /** Writes the keys {@code PREFIX0} and so on, of which the log no longer has the requests. */
    CraftedMember earlier(String prefix, int count) {
        IntStream.range(0, count).forEach(each -> database.change(prefix + each + "=" + value(prefix + each)));
        return this;
    }

    CraftedMember update(String key, String mark) {
        log(Requests.update(key, database.modRevision(key), value(mark)));
        database.change(key + "=" + value(mark));
        return this;
    }

    CraftedMember updates(String prefix, int count) {
        IntStream.range(0, count).forEach(each -> update(prefix + each, prefix + each));
        return this;
    }

    CraftedMember log(ProtobufMessage request) {
        requests.add(Requests.sentBy(request, sender, sender.isEmpty() ? 0 : 5));
        return this;
    }

    /** The file, with all requests so far applied. The log begins at index 1001. */
    byte[] commit() throws IOException {
        return Files.readAllBytes(database.applied(2, 1000 + requests.size()).write(next()));
    }

    static int positionOf(byte[] file, String mark) {
        return new String(file, StandardCharsets.ISO_8859_1).indexOf("<" + mark + ">");
    }

    static byte[] zeroPageOf(byte[] file, String mark) {
        int start = positionOf(file, mark) / PAGE * PAGE;
        Arrays.fill(file, start, start + PAGE, (byte) 0);
        return file;
    }

    DatabaseSalvage salvage(byte[] file) throws IOException, DamagedException {
        return salvage(file, true);
    }

    DatabaseSalvage salvage(byte[] file, boolean logIsWhole) throws IOException, DamagedException {
        var log = new WriteLog(
                channel(new byte[0]),
                new LogEntries(List.of(new LogEntries.Run(logTerm, 1001, 1000 + requests.size()))));
        for (int index = 0; index < requests.size(); index++) {
            byte[] request = requests.get(index);
            if (1001 + index != unreadable) {
                log.add(1001 + index, Optional.of(StoredMessage.of(new Slice(request, 0, request.length))));
            }
        }
        return new DatabaseSalvage(new ScannedFile(channel(file)), log, logIsWhole);
    }

    FileChannel channel(byte[] content) throws IOException {
        open.add(FileChannel.open(Files.write(next(), content), StandardOpenOption.READ, StandardOpenOption.WRITE));
        return open.getLast();
    }

    byte[] bytesOf(RebuiltDatabase rebuilt) throws IOException {
        Path file = next();
        rebuilt.write(file);
        return Files.readAllBytes(file);
    }

    /** The keys of {@code rebuilt} with their values. It must pass the check of a database. */
    Map<String, String> keysOf(RebuiltDatabase rebuilt) throws IOException, DamagedException {
        Path file = next();
        rebuilt.write(file);
        try (BoltDatabase written = BoltDatabase.open(file)) {
            var keys = new StoredKeys(written, KeyRange.all());
            DatabaseCheck.walk(written, keys);
            Map<String, String> values = new TreeMap<>();
            for (StoredKey key : keys.keys()) {
                values.put(key.key().text(), keys.read(key).value().text());
            }
            return values;
        }
    }

    StoredCluster clusterOf(RebuiltDatabase rebuilt) throws IOException, DamagedException {
        try (BoltDatabase written = BoltDatabase.open(Files.write(next(), bytesOf(rebuilt)))) {
            var reader = new StoredClusterReader();
            written.walk(reader);
            return reader.cluster();
        }
    }

    private Path next() {
        return directory.resolve("file" + files++);
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : open) {
            channel.close();
        }
    }
}

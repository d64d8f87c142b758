package dev.quorate.feature.rescue.snapshot.copies;

import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.testing.etcd.Shell;
import io.etcd.jetcd.KeyValue;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The data directory of a killed member, and what it had after each of its last commits.
 *
 * @param commits oldest first
 * @param retries the marks of values that were written after etcd had refused another
 */
record RecordedFiles(Path directory, List<Commit> commits, RecordedValues log, Set<String> retries) {

    /** @param logEnd the position in the last file of the log */
    @SuppressWarnings("ArrayRecordComponent")
    record Commit(byte[] database, long logEnd, Contents contents) {

        static Commit of(Path data, Contents contents) throws IOException, InterruptedException {
            return new Commit(
                    Files.readAllBytes(data.resolve("member/snap/db")),
                    endOf(data).position(),
                    contents);
        }
    }

    /** What etcd serves. */
    record Contents(Map<String, KeyValue> keys, List<Long> leases, long revision, Set<String> access) {}

    /** Moves {@code data} to {@code directory}. Deletes the older files of the log, as etcd does with more than five, and most zeros. */
    static RecordedFiles keep(Path data, Path directory, List<Commit> commits, Set<String> retries)
            throws IOException, InterruptedException {
        Files.move(data, directory);
        LogEnd end = endOf(directory);
        try (Stream<Path> all = Files.list(directory.resolve("member/wal"));
                var last = new RandomAccessFile(end.file().toFile(), "rw")) {
            last.setLength(end.position() + 4096);
            for (Path other : all.filter(file -> !file.equals(end.file())).toList()) {
                Files.delete(other);
            }
        }
        var log = new RecordedValues(Files.readString(end.file(), StandardCharsets.ISO_8859_1));
        return new RecordedFiles(directory, commits, log, retries);
    }

    static LogEnd endOf(Path data) throws InterruptedException {
        return DataDirectories.local().read(data).orElseThrow().log().end();
    }

    Contents last() {
        return commits.getLast().contents();
    }

    /** With the database as it was after {@code commit}. */
    RecordedFiles upTo(int commit) {
        return new RecordedFiles(directory, commits.subList(0, commit + 1), log, retries);
    }

    /** Replaces {@code data} with these files, and with {@code database} in place of their own. */
    Path copyTo(Path data, Optional<byte[]> database) throws IOException {
        Shell.run(directory, List.of("rm", "-rf", data.toString()));
        Shell.run(directory, List.of("cp", "-a", directory.toString(), data.toString()));
        Files.delete(data.resolve("member/snap/db"));
        if (database.isPresent()) {
            Files.write(data.resolve("member/snap/db"), database.get());
        }
        return data;
    }
}

package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.UnreadableBlockException;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the files of a write-ahead log in order. One checksum runs through all of them, so a missing file is damage, too. */
final class LogReader {

    private static final Pattern NAME = Pattern.compile("\\p{XDigit}{16}-(\\p{XDigit}{16})\\.wal");

    private final DirectoryFiles files;
    private final Path directory;
    private final boolean passesDamage;
    private final Listener listener;
    private final LogContents contents = new LogContents();
    private Optional<String> damage = Optional.empty();
    private boolean torn;
    private LogEnd end = LogEnd.NONE;

    /** Receives each undamaged record. */
    @FunctionalInterface
    interface Listener {

        Listener NONE = _ -> {};

        void take(LogFile.Entry record) throws IOException, DamagedException;
    }

    private LogReader(DirectoryFiles files, Path directory, boolean passesDamage, Listener listener) {
        this.files = files;
        this.directory = directory;
        this.passesDamage = passesDamage;
        this.listener = listener;
    }

    /**
     * Reads the last file, and those before it until one has an entry. Each file begins with the member's ID and the state at
     * that time, so nothing older is needed to know where the log ends.
     *
     * @param names see {@link #names}
     * @return empty if there is no log
     */
    static Optional<MemberLog> readEnd(DirectoryFiles files, Path directory, List<String> names)
            throws IOException, InterruptedException {
        for (int first = names.size() - 1; first >= 0; first--) {
            var reader = new LogReader(files, directory, false, Listener.NONE);
            reader.read(names.subList(first, names.size()));
            if (first == 0 || reader.contents.hasEntry() || (reader.damage.isPresent() && reader.end.position() > 0)) {
                return Optional.of(reader.log());
            }
        }
        return Optional.empty();
    }

    /** Reads all files, as etcd does at its start. Unlike etcd, it goes on after a damaged record. */
    static LogReader readAll(DirectoryFiles files, Path directory, Listener listener)
            throws IOException, InterruptedException {
        var reader = new LogReader(files, directory, true, listener);
        reader.read(names(files, directory));
        return reader;
    }

    /** Reads the file that has the entry at {@code index}, and those after it. */
    static LogReader readFrom(DirectoryFiles files, Path directory, long index, Listener listener)
            throws IOException, InterruptedException {
        List<String> names = names(files, directory);
        long begun = names.stream()
                .filter(name -> firstIndex(Path.of(name)) <= index)
                .count();
        var reader = new LogReader(files, directory, false, listener);
        reader.read(names.stream().skip(Math.max(0, begun - 1)).toList());
        return reader;
    }

    /** The record with the IDs, which follows the checksum at the beginning of each file; empty if it is damaged. */
    static Optional<StoredMessage> readMetadata(DirectoryFiles files, Path path)
            throws IOException, InterruptedException {
        try (SeekableByteChannel channel = files.open(path)) {
            var file = new LogFile(channel, 0);
            return file.next().isEmpty()
                    ? Optional.empty()
                    : file.next()
                            .filter(record -> record.kind() == LogFile.METADATA)
                            .map(LogFile.Entry::content);
        } catch (DamagedException | UnreadableBlockException _) {
            return Optional.empty();
        }
    }

    /** Reads only the newest file. */
    static LogContents readLastFile(DirectoryFiles files, Path directory, Listener listener)
            throws IOException, InterruptedException {
        var reader = new LogReader(files, directory, false, listener);
        reader.read(names(files, directory).reversed().stream().limit(1).toList());
        return reader.contents;
    }

    static List<String> names(DirectoryFiles files, Path directory) throws IOException, InterruptedException {
        return files.names(directory).stream().filter(name -> isLogFile(name)).toList();
    }

    /** etcd ignores other names, such as the {@code ._} files that macOS adds to a copy. */
    static boolean isLogFile(String name) {
        return NAME.matcher(name).matches();
    }

    /** The index that the next entry had when etcd began {@code file}; 0 for the first file of a log. */
    static long firstIndex(Path file) {
        Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
        return name.matches() ? Long.parseUnsignedLong(name.group(1), 16) : 0;
    }

    LogContents contents() {
        return contents;
    }

    MemberLog log() {
        return contents.log(torn, end, damage);
    }

    private void read(List<String> names) throws IOException, InterruptedException {
        for (String name : names) {
            try (SeekableByteChannel channel = files.open(directory.resolve(name))) {
                LogFile file = new LogFile(channel, end.checksum());
                records(name, file);
                torn |= file.torn();
                end = new LogEnd(directory.resolve(name), file.position(), file.checksum());
                if (file.torn() && !name.equals(names.getLast())) {
                    damaged(name, "is truncated, although the log continues in the next file");
                } else if (file.position() == 0) { // etcd gives a file its name only after its first records
                    damaged(name, "has lost all its records");
                }
            }
        }
    }

    private void records(String name, LogFile file) throws IOException {
        while (passesDamage || damage.isEmpty()) {
            try {
                Optional<LogFile.Entry> next = file.next();
                if (next.isEmpty()) {
                    return;
                }
                contents.add(next.get());
                listener.take(next.get());
            } catch (DamagedException e) {
                damaged(name, e.what());
            } catch (UnreadableBlockException e) {
                damaged(name, e.asDamage().what());
                return; // nothing says where the next record begins
            }
        }
    }

    private void damaged(String name, String what) {
        damage = damage.or(() -> Optional.of(name + " " + what));
    }
}

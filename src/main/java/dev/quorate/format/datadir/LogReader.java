package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads a write-ahead log from its end: the last file, and those before it until one has an entry. Each file begins with the
 * member's ID and the state at that time, so nothing older is needed.
 */
final class LogReader {

    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int STATE = 3;
    private static final int SNAPSHOT = 5;

    private final DirectoryFiles files;
    private final Path directory;
    private final List<LogPosition> snapshots = new ArrayList<>();
    private Optional<StoredMessage> metadata = Optional.empty();
    private Optional<StoredMessage> state = Optional.empty();
    private Optional<LogPosition> lastEntry = Optional.empty();
    private Optional<String> damage = Optional.empty();
    private boolean torn;
    private LogEnd end = LogEnd.NONE;

    private LogReader(DirectoryFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
    }

    /** Reads the log in {@code directory}; empty if there is none. */
    static Optional<MemberLog> read(DirectoryFiles files, Path directory) throws IOException, InterruptedException {
        return new LogReader(files, directory).read();
    }

    private Optional<MemberLog> read() throws IOException, InterruptedException {
        List<String> names = files.names(directory).stream()
                .filter(name -> name.endsWith(".wal"))
                .toList();
        for (String name : names.reversed()) {
            boolean last = name.equals(names.getLast());
            new FileReader(name, last).read();
            if (lastEntry.isPresent() || damage.isPresent()) {
                break;
            }
        }
        return names.isEmpty() ? Optional.empty() : Optional.of(log());
    }

    private MemberLog log() {
        long commitIndex = number(state, 3);
        LogPosition snapshot = snapshots.stream()
                .filter(each -> each.index() <= commitIndex)
                .max(LogPosition::compareTo)
                .orElse(LogPosition.START);
        LogPosition entry = lastEntry.orElse(LogPosition.START);
        return new MemberLog(
                number(metadata, 1),
                number(metadata, 2),
                snapshot.compareTo(entry) > 0 ? snapshot : entry,
                number(state, 1),
                number(state, 2),
                commitIndex,
                torn,
                end,
                damage);
    }

    private static long number(Optional<StoredMessage> message, int field) {
        return message.map(found -> found.number(field)).orElse(0L);
    }

    /** Reads one file, whose state counts only if no later file has one. */
    private final class FileReader {
        private final String name;
        private final boolean last;
        private Optional<StoredMessage> newestState = Optional.empty();

        FileReader(String name, boolean last) {
            this.name = name;
            this.last = last;
        }

        void read() throws IOException, InterruptedException {
            try (SeekableByteChannel channel = files.open(directory.resolve(name))) {
                LogFile file = new LogFile(channel);
                entries(file);
                torn |= file.torn();
                if (last) {
                    end = new LogEnd(directory.resolve(name), file.position(), file.checksum());
                }
                if (file.torn() && !last) {
                    throw new DamagedException("is truncated, although the log continues in the next file");
                }
            } catch (DamagedException e) {
                damage = Optional.of(name + " " + e.what());
            }
            state = state.or(() -> newestState);
        }

        private void entries(LogFile file) throws IOException, DamagedException {
            for (var next = file.next(); next.isPresent(); next = file.next()) {
                StoredMessage content = next.get().content();
                switch (next.get().kind()) {
                    case METADATA -> metadata = Optional.of(content);
                    case ENTRY -> lastEntry = Optional.of(new LogPosition(content.number(2), content.number(3)));
                    case STATE -> newestState = Optional.of(content);
                    case SNAPSHOT -> snapshots.add(new LogPosition(content.number(2), content.number(1)));
                    case LogFile.CHECKSUM -> {
                        // LogFile has checked it.
                    }
                    default ->
                        throw new DamagedException(
                                "has a record of unknown kind " + next.get().kind());
                }
            }
        }
    }
}

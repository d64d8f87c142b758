package dev.quorate.session.health;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Records a cluster's revision and the size of its largest database over time. etcd does not record times, so the
 * console does it whenever it checks a cluster, at most every five minutes.
 */
public final class SizeLog {

    private static final Duration INTERVAL = Duration.ofMinutes(5);

    /** The entries of about a month in which a console is always open. */
    private static final int MAX_ENTRIES = 10_000;

    private final StateDirectory stateDirectory;
    private final Clock clock;
    private final Map<Long, Instant> noted = new ConcurrentHashMap<>();

    /**
     * One entry of the log.
     *
     * @param revision the newest that any member reported
     * @param size bytes of the largest database file
     * @param inUse bytes in use within it
     */
    public record Entry(Instant time, long revision, long size, long inUse) {

        private String line() {
            return "%s %d %d %d\n".formatted(time, revision, size, inUse);
        }

        /** Parses a line; empty if it is not an entry, such as the last line of a file on a full disk. */
        private static Optional<Entry> of(String line) {
            String[] words = line.split(" ");
            if (words.length != 4 || !line.matches("[0-9-]{10}T[0-9:]{8}Z( \\d{1,18}){3}")) {
                return Optional.empty();
            }
            return Optional.of(new Entry(
                    Instant.parse(words[0]),
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    Long.parseLong(words[3])));
        }
    }

    public SizeLog(StateDirectory stateDirectory, Clock clock) {
        this.stateDirectory = stateDirectory;
        this.clock = clock;
    }

    /**
     * Records {@code state}, unless the last entry is less than five minutes old. Does nothing if the file cannot be
     * written.
     */
    public void add(ClusterState state) {
        present(state)
                .filter(entry -> !isRecent(state.clusterId(), entry.time()))
                .ifPresent(entry -> write(file(state.clusterId()), entry));
    }

    /** The entries of the cluster, followed by {@code state}, because the last of them can be five minutes old. */
    public List<Entry> upTo(ClusterState state) {
        return Stream.concat(of(state.clusterId()).stream(), present(state).stream())
                .toList();
    }

    private Optional<Entry> present(ClusterState state) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        List<EndpointStatus> statuses = state.members().stream()
                .flatMap(member -> member.status().stream())
                .toList();
        Optional<EndpointStatus> largest = statuses.stream().max(Comparator.comparingLong(EndpointStatus::dbSize));

        long revision = statuses.stream()
                .mapToLong(status -> status.header().revision())
                .max()
                .orElse(0);
        return largest.map(status -> new Entry(now, revision, status.dbSize(), status.dbSizeInUse()));
    }

    private static void write(Path file, Entry entry) {
        try {
            PrivateFiles.append(file, entry.line());
            shorten(file);
        } catch (IOException e) {
            // The operator's command does not depend on this log.
            return;
        }
    }

    /** Checks the file too, because another console may have added an entry. */
    private boolean isRecent(long clusterId, Instant now) {
        Instant last = noted.computeIfAbsent(clusterId, _ -> last(clusterId));
        if (last.plus(INTERVAL).isAfter(now)) {
            return true;
        }
        noted.put(clusterId, now);
        return last(clusterId).plus(INTERVAL).isAfter(now);
    }

    private Instant last(long clusterId) {
        return of(clusterId).stream().map(Entry::time).reduce(Instant.EPOCH, (_, later) -> later);
    }

    private static void shorten(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        if (lines.size() > MAX_ENTRIES) {
            AtomicFile.write(file, String.join("\n", lines.subList(MAX_ENTRIES / 2, lines.size())) + "\n");
        }
    }

    /** The entries of a cluster, oldest first. */
    public List<Entry> of(long clusterId) {
        return entries(file(clusterId));
    }

    /** The last entry that is at least {@code age} old. */
    public Optional<Entry> before(long clusterId, Duration age) {
        Instant time = clock.instant().minus(age);
        return of(clusterId).stream()
                .filter(entry -> !entry.time().isAfter(time))
                .reduce((_, later) -> later);
    }

    private static List<Entry> entries(Path file) {
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream()
                            .flatMap(line -> Entry.of(line).stream())
                            .toList()
                    : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    private Path file(long clusterId) {
        return stateDirectory.seen(clusterId).resolve("sizes");
    }
}

package dev.quorate.session.audit;

import dev.quorate.kernel.command.CommandParser;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Selects entries of the audit log.
 *
 * @param cluster empty for all clusters
 * @param limit maximum number of entries; the newest are kept
 */
public record AuditQuery(Optional<String> cluster, Instant since, Detail detail, int limit) {

    /** How much is shown. Each level includes those before it. */
    public enum Detail {
        /** The commands that can change something. */
        COMMANDS,
        /** Their plans and steps. */
        STEPS,
        /** Commands that only read, and single changes to hosts. */
        ALL
    }

    private record Position(Instant time, long number) {}

    /** The entries in the order in which they began. Reports to {@code notes} what is left out. */
    public List<AuditEntry> on(AuditFile file, CommandParser parser, Consumer<String> notes) {
        NavigableMap<Position, AuditEntry> newest =
                new TreeMap<>(Comparator.comparing(Position::time).thenComparingLong(Position::number));
        AtomicLong matching = new AtomicLong();
        Consumer<AuditEntry> keep = entry -> {
            newest.put(new Position(entry.time(), matching.incrementAndGet()), entry);
            if (newest.size() > limit) {
                newest.pollFirstEntry();
            }
        };
        long damaged = read(file, parser, keep);
        if (damaged > 0) {
            notes.accept("Warning: damaged lines were skipped (%d); to find them, run audit verify".formatted(damaged));
        }
        if (matching.get() > limit) {
            notes.accept(
                    "showing the last %d of %d entries; increase --limit to see more".formatted(limit, matching.get()));
        }
        return List.copyOf(newest.values());
    }

    /** Passes on the matching entries; the start of a line only if its end is missing. */
    private long read(AuditFile file, CommandParser parser, Consumer<AuditEntry> reader) {
        Map<List<?>, AuditEntry> started = new LinkedHashMap<>();
        long damaged = file.read(parser, entry -> {
            if (!matches(entry)) {
                return;
            }
            List<?> line = List.of(entry.time(), entry.event().text());
            if (entry.event().kind() == AuditEvent.Kind.START) {
                started.put(line, entry);
            } else {
                started.remove(line);
                reader.accept(entry);
            }
        });
        started.values().forEach(reader);
        return damaged;
    }

    private boolean matches(AuditEntry entry) {
        Detail needed = switch (entry.event().kind()) {
            case START, CHANGE -> Detail.COMMANDS;
            case ASSESSMENT, PLAN, STEP, DONE -> Detail.STEPS;
            case READ, HOST -> Detail.ALL;
        };
        return needed.compareTo(detail) <= 0
                && !entry.time().isBefore(since)
                && cluster.map(entry.cluster()::equals).orElse(true);
    }
}

package dev.quorate.timeline;

import dev.quorate.audit.AuditEntry;
import dev.quorate.audit.AuditFile;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Selects entries of the audit log.
 *
 * @param cluster empty for all clusters
 * @param all whether to include lines that only read and single changes to hosts
 * @param limit maximum number of entries; the newest are kept
 */
record AuditQuery(Optional<String> cluster, Instant since, boolean all, int limit) {

    /** The entries in the order in which they began. Reports to {@code notes} what is left out. */
    List<AuditEntry> on(AuditFile file, Consumer<String> notes) {
        Deque<AuditEntry> newest = new ArrayDeque<>();
        AtomicLong matching = new AtomicLong();
        long damaged = file.read(entry -> {
            if (matches(entry)) {
                newest.addLast(entry);
                if (matching.incrementAndGet() > limit) {
                    newest.removeFirst();
                }
            }
        });
        if (damaged > 0) {
            notes.accept("Warning: damaged lines are left out (%d); find them with: audit verify".formatted(damaged));
        }
        if (matching.get() > limit) {
            notes.accept("showing the last %d of %d entries".formatted(limit, matching.get()));
        }
        return newest.stream().sorted(Comparator.comparing(AuditEntry::time)).toList();
    }

    private boolean matches(AuditEntry entry) {
        boolean detail = switch (entry.event().kind()) {
            case READ, HOST -> true;
            case CHANGE, ASSESSMENT, PLAN, STEP, DONE -> false;
        };
        return (all || !detail)
                && !entry.time().isBefore(since)
                && cluster.map(entry.cluster()::equals).orElse(true);
    }
}

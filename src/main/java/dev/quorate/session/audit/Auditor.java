package dev.quorate.session.audit;

import dev.quorate.adapter.remote.AuditedHost;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostAudit;
import dev.quorate.adapter.remote.HostChange;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Records in the audit log what a user does.
 *
 * @param user as the operating system names them
 */
public record Auditor(AuditLog log, Clock clock, String user) {

    /**
     * Records an event that began at {@code start} and ends now. Its text must be harmless; its notes may quote anything.
     *
     * @throws IOException if the log cannot be written
     */
    public void record(Instant start, String cluster, AuditEvent event, int status) throws IOException {
        var entry = new AuditEntry(start, user, cluster, event, status, Duration.between(start, clock.instant()));
        boolean plain = event.notes().isEmpty();
        log.record(plain ? entry : entry.with(event.harmless(event.text(), cluster)));
        if (event.kind() == AuditEvent.Kind.CHANGE && AuditNote.ERROR.in(event).isPresent()) {
            log.failures().add(entry);
        }
    }

    /**
     * Like {@link #record}, but does nothing if quorate's home directory is missing or cannot be written. Reading from a
     * cluster must work without one.
     */
    public void recordIfPossible(Instant start, String cluster, AuditEvent event, int status) {
        try {
            if (log.hasDirectory()) {
                record(start, cluster, event, status);
            }
        } catch (IOException _) {
            // Every line that changes something warns about a log that cannot be written.
        }
    }

    /** Records one run of a plan on {@code cluster}. */
    public PlanAudit plan(String cluster) {
        return new PlanAudit(
                this,
                cluster,
                HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()));
    }

    /**
     * {@code host}, with the result of each change recorded under the name of {@code command}. The change itself is left
     * out: the entry of the command line has it, without the secrets that only the line's declaration knows.
     */
    public Host audited(Host host, String cluster, String command) {
        HostAudit changes = new HostChanges(this, "");
        return new AuditedHost(
                host,
                (name, change) -> changes.changing(name, new HostChange(change.host(), command, List.of())),
                cluster);
    }
}

package dev.quorate.session.audit;

import dev.quorate.kernel.output.Tree;
import java.time.Duration;
import java.time.Instant;

/**
 * One line of the audit log.
 *
 * @param time when the event began
 * @param user who caused it, as the operating system says
 * @param cluster the cluster's name, or its first endpoint if it has none
 * @param status how it ended; 0 is success
 */
public record AuditEntry(Instant time, String user, String cluster, AuditEvent event, int status, Duration took) {

    AuditEntry with(AuditEvent other) {
        return new AuditEntry(time, user, cluster, other, status, took);
    }

    /** The fields as they are stored. */
    public Tree tree() {
        Tree.Builder fields = Tree.fields()
                .put("time", time.toString())
                .put("user", user)
                .put("cluster", cluster)
                .put("kind", event.kind().word());
        if (!event.plan().isEmpty()) {
            fields.put("plan", event.plan());
        }
        if (!event.host().isEmpty()) {
            fields.put("host", event.host());
        }
        return fields.put("line", event.text())
                .put("status", status)
                .put("milliseconds", took.toMillis())
                .putUnlessEmpty("notes", event.notes().stream().map(Tree::of).toList())
                .build();
    }
}

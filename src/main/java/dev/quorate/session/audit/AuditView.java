package dev.quorate.session.audit;

import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Entries of the audit log, the oldest first. */
public record AuditView(List<AuditEntry> entries) implements TableView {

    @Override
    public Tree tree() {
        return Tree.array(entries.stream().map(AuditEntry::tree).toList());
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                        List.of("time", "user", "cluster", "kind", "what", "status", "took"),
                        entries.stream().map(AuditView::row).toList())
                .withExpendable(List.of("took", "user", "kind"));
    }

    private static List<String> row(AuditEntry entry) {
        return List.of(
                time(entry),
                entry.user(),
                entry.cluster(),
                entry.event().kind().word(),
                what(entry.event()),
                Integer.toString(entry.status()),
                DurationText.seconds(entry.took()));
    }

    private static String what(AuditEvent event) {
        return switch (event.kind()) {
            case READ, CHANGE -> event.text();
            case START -> "started, no end recorded: " + event.text();
            case ASSESSMENT -> "found: " + event.text();
            case PLAN -> "plan started: " + event.text();
            case STEP, HOST -> event.host() + ": " + event.text();
            case DONE -> "plan completed: " + event.text();
        };
    }

    public static String time(AuditEntry entry) {
        return entry.time().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}

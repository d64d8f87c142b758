package dev.quorate.session.audit;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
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

    /** With the exit statuses in words. */
    @Override
    public Table forPerson(Table table) {
        return new Table(
                        table.columns(),
                        entries.stream()
                                .map(entry -> row(entry, Cell.of(result(entry))))
                                .toList(),
                        table.alignment(),
                        table.caption(),
                        table.expendable())
                .withHeading("status", "result");
    }

    private static String result(AuditEntry entry) {
        if (entry.event().kind() == AuditEvent.Kind.START) {
            return "unknown";
        }
        if (entry.status() == ExitCode.OK.status()) {
            return "ok";
        }
        boolean ofCommand = entry.event().kind() != AuditEvent.Kind.HOST;
        return ofCommand && entry.status() == ExitCode.INTERRUPTED.status()
                ? "cancelled or refused"
                : "failed (" + entry.status() + ")";
    }

    private static List<String> row(AuditEntry entry) {
        return row(entry, Cell.of(entry.status()));
    }

    private static List<String> row(AuditEntry entry, Cell status) {
        return new Cells()
                .text(time(entry))
                .text(entry.user())
                .text(entry.cluster())
                .text(entry.event().kind().word())
                .text(what(entry.event()))
                .cell(status)
                .cell(Cell.duration(entry.took(), DurationText.seconds(entry.took())));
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

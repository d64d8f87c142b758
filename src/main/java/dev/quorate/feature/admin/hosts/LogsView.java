package dev.quorate.feature.admin.hosts;

import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/**
 * Entries of several journals, sorted by time.
 *
 * @param width the length of the longest host name
 * @param live whether the journals are followed
 */
record LogsView(List<LogEntry> entries, int width, boolean live) implements View {

    private static final int MILLISECONDS = "2026-11-20T13:46:57.123".length();

    private static final RowLayout<LogEntry> COLUMNS = new RowLayout<LogEntry>()
            .text("time", entry -> entry.time() + "Z")
            .shownAs(LogsView::time)
            .text("host", LogEntry::host)
            .text("message", LogEntry::message);

    @Override
    public Tree tree() {
        return COLUMNS.tree(entries);
    }

    @Override
    public Table table() {
        return COLUMNS.table(entries);
    }

    @Override
    public void lines(LineSink out) {
        entries.forEach(entry -> out.line(time(entry) + "  " + entry.host()
                + " ".repeat(width - entry.host().length()) + "  " + entry.message()));
    }

    private static String time(LogEntry entry) {
        return entry.time().substring(0, MILLISECONDS).replace('T', ' ');
    }

    @Override
    public void fields(LineSink out) {
        for (LogEntry entry : entries) {
            out.line("\"Time\" : " + GoText.quote(entry.time()));
            out.line("\"Host\" : " + GoText.quote(entry.host()));
            out.line("\"Message\" : " + GoText.quote(entry.message()));
            out.line("");
        }
    }
}

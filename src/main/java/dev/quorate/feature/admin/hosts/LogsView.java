package dev.quorate.feature.admin.hosts;

import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.RowView;
import java.util.List;

/**
 * Entries of several journals, sorted by time.
 *
 * @param width the length of the longest host name
 * @param live whether the journals are followed
 * @param brief whether to show the level and the message in place of the line that etcd has written
 */
record LogsView(List<LogEntry> rows, int width, boolean live, boolean brief) implements RowView<LogEntry> {

    private static final int MILLISECONDS = "2026-11-20T13:46:57.123".length();

    @Override
    public RowLayout<LogEntry> columns() {
        return new RowLayout<LogEntry>()
                .text("time", entry -> entry.time() + "Z")
                .shownAs(LogsView::time)
                .text("host", LogEntry::host)
                .text("message", LogEntry::message);
    }

    @Override
    public void lines(LineSink out) {
        for (LogEntry entry : rows) {
            String origin = time(entry) + "  " + entry.host()
                    + " ".repeat(width - entry.host().length()) + "  ";
            if (brief) {
                ShownMessage shown = ShownMessage.of(entry.message());
                "%s%-5s  %s"
                        .formatted(origin, shown.level(), shown.text())
                        .lines()
                        .forEach(out::words);
            } else {
                out.line(origin + entry.message());
            }
        }
    }

    private static String time(LogEntry entry) {
        return entry.time().substring(0, MILLISECONDS).replace('T', ' ');
    }

    @Override
    public void fields(LineSink out) {
        for (LogEntry entry : rows) {
            out.line("\"Time\" : " + GoText.quote(entry.time()));
            out.line("\"Host\" : " + GoText.quote(entry.host()));
            out.line("\"Message\" : " + GoText.quote(entry.message()));
            out.line("");
        }
    }
}

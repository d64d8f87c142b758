package dev.quorate.feature.admin.hosts;

import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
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

    @Override
    public Tree tree() {
        return Tree.array(entries.stream()
                .map(entry -> Tree.fields()
                        .put("time", entry.time() + "Z")
                        .put("host", entry.host())
                        .put("message", entry.message())
                        .build())
                .toList());
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("time", "host", "message"),
                entries.stream()
                        .map(entry -> List.of(time(entry), entry.host(), entry.message()))
                        .toList());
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

package dev.quorate.console.history;

import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** @param first the number of the first entry shown, from 1 */
record HistoryView(List<HistoryEntry> entries, int first) implements View {

    static HistoryView of(List<HistoryEntry> all, Optional<Integer> count) {
        int shown = Math.clamp(count.orElse(all.size()), 0, all.size());
        return new HistoryView(all.subList(all.size() - shown, all.size()), all.size() - shown + 1);
    }

    @Override
    public Tree tree() {
        return Tree.array(entries.stream()
                .map(entry -> Tree.fields()
                        .put("time", entry.time().toString())
                        .put("line", entry.line())
                        .putUnlessZero("status", entry.status())
                        .build())
                .toList());
    }

    @Override
    public Table table() {
        List<List<String>> rows = new ArrayList<>();
        for (HistoryEntry entry : entries) {
            rows.add(new Cells()
                    .number(first + rows.size())
                    .text(entry.time().toString())
                    .text(entry.line())
                    .cell(Cell.of(entry.status() != 0).shownAs(failure(entry))));
        }
        return Table.leftAligned(List.of("number", "time", "line", "failed"), rows);
    }

    @Override
    public void lines(LineSink out) {
        int number = first;
        for (HistoryEntry entry : entries) {
            out.line(String.format("%5d  ", number++)
                    + entry.line()
                    + (entry.status() == 0 ? "" : "  # " + failure(entry)));
        }
    }

    @Override
    public void fields(LineSink out) {
        for (HistoryEntry entry : entries) {
            out.line("\"Time\" : \"" + entry.time() + "\"");
            out.line("\"Line\" : " + GoText.quote(entry.line()));
        }
    }

    private static String failure(HistoryEntry entry) {
        return entry.status() == 0 ? "" : "status " + entry.status();
    }
}

package dev.quorate.kernel.output;

import java.util.List;

/** A report that has no data for programs. */
record OnlyReport(Report report) implements ReportView {

    @Override
    public Tree tree() {
        return Tree.array(table().objects(heading -> heading));
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("line"), report.lines(true).stream().map(List::of).toList());
    }

    @Override
    public void lines(LineSink out) {
        report.lines(true).forEach(out::words);
    }
}

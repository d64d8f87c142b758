package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Shows a row for each member, then what takes up the space and what to do next. Fits into 80 columns.
 *
 * @param atTerminal whether the heading of the column {@code free} may say that it is not room below the quota
 */
record SpaceView(SpaceReport report, boolean atTerminal) implements View {

    private static final int KEY_WIDTH = 44;

    static SpaceView of(SpaceReport report, Invocation invocation) {
        return new SpaceView(report, invocation.format() == OutputFormat.AUTO);
    }

    private RowLayout<MemberSpace> columns() {
        return new RowLayout<MemberSpace>()
                .text("name", MemberSpace::member)
                .headed("member")
                .size("db_size", MemberSpace::size)
                .headed("size")
                .size("db_size_in_use", MemberSpace::used)
                .headed("in use")
                .valueCell(atTerminal ? "freed by defrag" : "free", member -> percentCell(member.fragmented()))
                .optionalField("db_quota", member -> member.quota().map(Tree::of))
                .headed("quota")
                .shownAs(member -> member.quota().map(ByteSize::text).orElse("unknown"))
                .valueCell("full", member -> Cell.orNone(member.full().map(SpaceView::percentCell), "unknown"));
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields()
                .put("members", columns().tree(report.members()))
                .put("prefixes", KeyListView.COLUMNS.tree(report.keys().groups()))
                .put(
                        "rewritten_keys",
                        Tree.array(report.keys().rewritten().stream()
                                .map(key -> Tree.fields()
                                        .put("key", key.key().text())
                                        .put("version", key.version())
                                        .build())
                                .toList()));
        report.leases()
                .ifPresent(leases -> fields.put("leases", leases.all()).put("leases_without_keys", leases.unused()));
        report.historyBytes().ifPresent(bytes -> {
            fields.put("estimated_history_bytes", bytes);
            report.historySource()
                    .ifPresent(
                            group -> fields.put("history_prefix", group.prefix().text()));
        });
        report.growth()
                .ifPresent(growth -> fields.put("bytes_per_day", growth.bytesPerDay())
                        .put("revisions_per_day", growth.revisionsPerDay()));
        return fields.put("next", report.next()).build();
    }

    @Override
    public Table table() {
        return columns().table(report.members()).withCaption(String.join("\n", caption()));
    }

    private static Cell percentCell(double value) {
        return Cell.of(Math.round(value)).shownAs(percent(value));
    }

    private static String percent(double value) {
        return Math.round(value) + "%";
    }

    private List<String> caption() {
        List<String> lines = new ArrayList<>();
        report.historyBytes().ifPresent(bytes -> lines.add(history(bytes)));
        report.leaseBytes()
                .ifPresent(bytes ->
                        lines.add("leases use about " + ByteSize.text(bytes) + ", which is more than the keys use"));
        if (!report.keys().groups().isEmpty()) {
            lines.add("largest prefixes (estimated from a sample of values):");
            report.keys().groups().forEach(group -> lines.add(line(group)));
        }
        if (!report.keys().rewritten().isEmpty()) {
            lines.add("keys written most often since they were created" + (atTerminal ? " (in a sample):" : ":"));
            report.keys().rewritten().forEach(key -> lines.add(line(key.key(), key.version() + " times")));
        }
        report.leases().filter(leases -> leases.all() > 0).ifPresent(leases -> lines.add(leases.text()));
        report.growth().ifPresent(growth -> lines.add(growth.text()));
        if (!report.next().isEmpty()) {
            lines.add("next: " + report.next());
        }
        return lines;
    }

    private String history(long bytes) {
        String where = report.historySource()
                .map(group -> ", probably in " + Quoting.shown(group.prefix().unsafeArray()))
                .orElse("");
        return "old revisions and deleted keys use about %s%s".formatted(ByteSize.text(bytes), where);
    }

    private static String line(KeyGroup group) {
        String size = String.format(
                Locale.ROOT,
                "%s in %,d key%s",
                ByteSize.text(group.bytes()),
                group.count(),
                group.count() == 1 ? "" : "s");
        return line(group.prefix(), group.leased() ? size + ", leased" : size);
    }

    private static String line(Bytes key, String what) {
        String cut = Excerpt.within(Quoting.shown(key.unsafeArray()), KEY_WIDTH);
        return ("  %-" + KEY_WIDTH + "s  %s").formatted(cut, what);
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public void lines(LineSink out) {
        table().writeLines(out);
        caption().forEach(out::line);
    }

    @Override
    public void fields(LineSink out) {
        table().writeFields(out);
        out.line("\"next\" : " + GoText.quote(report.next()));
    }
}

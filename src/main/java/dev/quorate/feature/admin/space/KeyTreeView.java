package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.feature.admin.space.KeyTree.Branch;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A tree of keys, with the number of keys and their estimated size for each branch. Fits into 80 columns. */
record KeyTreeView(KeyTree keys) implements TableView {

    private static final int KEY_WIDTH = 46;

    @Override
    public Tree tree() {
        return Tree.fields()
                .put(
                        "branches",
                        Tree.array(
                                keys.branches().stream().map(KeyTreeView::tree).toList()))
                .build();
    }

    private static Tree tree(Branch branch) {
        return Tree.fields()
                .put(branch.rest() ? "after" : "prefix", branch.group().prefix().text())
                .put("depth", branch.depth())
                .put("keys", branch.group().count())
                .put("estimated_bytes", branch.group().bytes())
                .build();
    }

    @Override
    public Table table() {
        return table(KEY_WIDTH);
    }

    /** With whole keys, because other programs read them. */
    @Override
    public void lines(LineSink out) {
        table(Integer.MAX_VALUE).writeLines(out);
    }

    private Table table(int keyWidth) {
        return Table.leftAligned(
                        List.of("prefix", "keys", "about"),
                        keys.branches().stream()
                                .map(branch -> row(branch, keyWidth))
                                .toList())
                .withCaption("sizes are estimated from a sample of values and exclude old revisions");
    }

    private static List<String> row(Branch branch, int keyWidth) {
        String indented = "  ".repeat(branch.depth()) + name(branch);
        long keys = branch.group().count();
        return new Cells()
                .cell(Cell.of(indented).shownAs(Excerpt.within(indented, keyWidth)))
                .cell(Cell.of(keys).shownAs(String.format(Locale.ROOT, "%,d", keys)))
                .bytes(branch.group().bytes());
    }

    /** The part of the prefix that its parent does not have. */
    private static String name(Branch branch) {
        if (branch.rest()) {
            return "(more)";
        }
        Bytes prefix = branch.group().prefix();
        if (branch.depth() == 0) {
            return branch.group().range().isEverything() ? "(all keys)" : Quoting.shown(prefix.unsafeArray());
        }
        byte[] all = prefix.unsafeArray();
        return Quoting.shown(Arrays.copyOfRange(all, branch.parent().length(), all.length));
    }

    @Override
    public Table forPerson(Table table) {
        return table.withHeading("about", "estimated size");
    }
}

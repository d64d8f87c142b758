package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One level of keys, one to a line, with their sizes.
 *
 * @param groups the keys and directories of the level, in key order
 * @param rest the keys after them that are not listed, if there are any
 */
record KeyListView(List<KeyGroup> groups, Optional<KeyGroup> rest) implements View {

    static final RowLayout<KeyGroup> COLUMNS = new RowLayout<KeyGroup>()
            .text("prefix", group -> group.prefix().text())
            .shownAs(KeyListView::name)
            .number("keys", KeyGroup::count)
            .size("estimated_bytes", KeyGroup::bytes)
            .headed("about");

    /** The level below {@code prefix}, with at most {@code max} entries. */
    static KeyListView of(Keys keys, Bytes prefix, int max) throws InterruptedException {
        PrefixSizes sizes = PrefixSizes.of(keys, prefix);
        List<KeyGroup> groups = sizes.below(prefix, max);
        return new KeyListView(groups, groups.size() < max ? Optional.empty() : sizes.rest(prefix, groups.getLast()));
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields().put("entries", COLUMNS.tree(groups));
        rest.ifPresent(more -> fields.put("more_keys", more.count()));
        return fields.build();
    }

    @Override
    public Table table() {
        return COLUMNS.table(groups);
    }

    @Override
    public void lines(LineSink out) {
        for (KeyGroup group : groups) {
            String count = group.range().isSingle() ? "" : "  (" + keys(group) + ")";
            out.line("%8s  %s%s", ByteSize.text(group.bytes()), name(group), count);
        }
        rest.ifPresent(more ->
                out.line("%8s  in %s not shown; use --lines N to list more", ByteSize.text(more.bytes()), keys(more)));
    }

    private static String name(KeyGroup group) {
        return Quoting.shown(group.prefix().unsafeArray());
    }

    private static String keys(KeyGroup group) {
        return String.format(Locale.ROOT, "%,d key%s", group.count(), group.count() == 1 ? "" : "s");
    }
}

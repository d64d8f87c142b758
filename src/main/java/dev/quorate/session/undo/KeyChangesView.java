package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.KeyValueView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Shows the differences between two states as {@code diff} does: {@code -} marks the old state of a key, {@code +} the new
 * one.
 *
 * @param changes iterated only once
 */
public record KeyChangesView(Iterable<KeyChange> changes, boolean hex) implements View {

    private static final List<String> COLUMNS = List.of("key", "change", "before", "after");

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("changes", Tree.array(new MappedRows<>(changes, KeyChangesView::tree)))
                .build();
    }

    private static Tree tree(KeyChange change) {
        var fields =
                Tree.fields().put("key", Tree.of(change.key().unsafeArray())).put("change", word(change));
        change.before().ifPresent(before -> fields.put("before", KeyValueView.tree(before)));
        change.after().ifPresent(after -> fields.put("after", KeyValueView.tree(after)));
        return fields.build();
    }

    private static String word(KeyChange change) {
        return change.kind().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                COLUMNS,
                new MappedRows<>(
                        changes,
                        change -> List.of(
                                KeyValueView.keyCell(change.key(), hex),
                                word(change),
                                cell(change.before()),
                                cell(change.after()))));
    }

    private String cell(Optional<KeyValue> state) {
        return state.map(keyValue -> KeyValueView.cell(keyValue.value(), hex)).orElse("");
    }

    @Override
    public void lines(LineSink out) {
        for (KeyChange change : changes) {
            change.before().ifPresent(before -> out.change("- " + line(before, out)));
            change.after().ifPresent(after -> out.change("+ " + line(after, out)));
        }
    }

    private String line(KeyValue state, LineSink out) {
        String lease = state.lease() == 0 ? "" : " (lease " + Long.toHexString(state.lease()) + ")";
        Optional<String> summary = out.decodes() && !hex ? KubeValue.summary(state) : Optional.empty();
        return word(state.key()) + " = " + summary.orElseGet(() -> word(state.value())) + lease;
    }

    private String word(Bytes bytes) {
        return hex ? KeyValueView.cell(bytes, true) : Quoting.of(bytes.unsafeArray());
    }
}

package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.KeyValueView;
import java.util.Locale;
import java.util.Optional;

/**
 * Shows the differences between two states as {@code diff} does: {@code -} marks the old state of a key, {@code +} the new
 * one.
 *
 * @param changes iterated only once
 */
public record KeyChangesView(Iterable<KeyChange> changes, boolean hex) implements View {

    private RowLayout<KeyChange> columns() {
        return new RowLayout<KeyChange>()
                .optionalField("key", change -> Optional.of(Tree.of(change.key().unsafeArray())))
                .shownAs(change -> KeyValueView.keyCell(change.key(), hex))
                .text("change", change -> change.kind().name().toLowerCase(Locale.ROOT))
                .optionalField("before", change -> change.before().map(KeyValueView::tree))
                .shownAs(change -> cell(change.before()))
                .optionalField("after", change -> change.after().map(KeyValueView::tree))
                .shownAs(change -> cell(change.after()));
    }

    @Override
    public Tree tree() {
        return Tree.fields().put("changes", columns().tree(changes)).build();
    }

    @Override
    public Table table() {
        return columns().table(changes);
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

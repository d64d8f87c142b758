package dev.quorate.feature.rescue.snapshot;

import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.undo.KeyChange;
import dev.quorate.session.view.KeyValueView;
import java.util.Locale;
import java.util.Optional;

/**
 * The keys that differ between two states, without their values.
 *
 * @param changes iterated only once
 */
record ChangedKeysView(Iterable<KeyChange> changes, boolean hex) implements TableView {

    private RowLayout<KeyChange> columns() {
        return new RowLayout<KeyChange>()
                .optionalField("key", change -> Optional.of(Tree.of(change.key().unsafeArray())))
                .shownAs(change -> KeyValueView.keyCell(change.key(), hex))
                .text("change", change -> change.kind().name().toLowerCase(Locale.ROOT));
    }

    @Override
    public Tree tree() {
        return Tree.fields().put("changes", columns().tree(changes)).build();
    }

    @Override
    public Table table() {
        return columns().table(changes);
    }
}

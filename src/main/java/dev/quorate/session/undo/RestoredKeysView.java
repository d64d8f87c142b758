package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/**
 * The result of restoring keys.
 *
 * @param refused keys that were not written, because somebody else had changed them
 */
record RestoredKeysView(long changed, List<Bytes> refused) implements View {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("changed", changed)
                .putUnlessEmpty(
                        "refused",
                        refused.stream().map(key -> Tree.of(key.unsafeArray())).toList())
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("changed", "refused"),
                List.of(List.of(Long.toString(changed), Integer.toString(refused.size()))));
    }

    @Override
    public void lines(LineSink out) {
        out.line(changed == 1 ? "1 key changed" : changed + " keys changed");
    }
}

package dev.quorate.feature.rescue.snapshot;

import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** Prints the same lines in every format, as etcdctl does. */
record SavedView(String file, Saved saved) implements View {

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("file", file)
                .put("endpoint", saved.endpoint().text())
                .put("size", saved.size())
                .put("sha256", saved.sha256())
                .build();
    }

    @Override
    public Table table() {
        return new Table(
                List.of("file", "endpoint", "size", "SHA-256"),
                List.of(List.of(file, saved.endpoint().text(), Long.toString(saved.size()), saved.sha256())));
    }

    @Override
    public void lines(LineSink out) {
        out.line("Snapshot saved at " + file);
        if (!saved.storageVersion().isEmpty() && out.compat() != Compat.V3_5) {
            out.line("Server version " + saved.storageVersion());
        }
    }
}

package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.ssh.SeenHostKey;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;
import java.util.Locale;

/** The keys that hosts present, and whether they are known. */
record HostTrustView(List<SeenHostKey> keys) implements TableView {

    private static final RowLayout<SeenHostKey> COLUMNS = new RowLayout<SeenHostKey>()
            .text("host", SeenHostKey::host)
            .text("address", SeenHostKey::place)
            .text("type", seen -> seen.key().type())
            .shownAs(seen -> seen.key().shortType())
            .text("fingerprint", seen -> seen.key().fingerprint())
            .text("standing", seen -> seen.standing().name().toLowerCase(Locale.ROOT));

    @Override
    public Tree tree() {
        return COLUMNS.tree(keys);
    }

    @Override
    public Table table() {
        return COLUMNS.table(keys);
    }
}

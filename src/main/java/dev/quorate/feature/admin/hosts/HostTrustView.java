package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.ssh.SeenHostKey;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;
import java.util.Locale;

/** The keys that hosts present, and whether they are known. */
record HostTrustView(List<SeenHostKey> keys) implements TableView {

    private static final List<String> COLUMNS = List.of("host", "address", "type", "fingerprint", "standing");

    @Override
    public Tree tree() {
        return Tree.array(keys.stream()
                .map(key -> Tree.fields()
                        .put("host", key.host())
                        .put("address", key.place())
                        .put("type", key.key().type())
                        .put("fingerprint", key.key().fingerprint())
                        .put("standing", standing(key))
                        .build())
                .toList());
    }

    @Override
    public Table table() {
        return Table.leftAligned(COLUMNS, keys.stream().map(HostTrustView::row).toList());
    }

    private static List<String> row(SeenHostKey key) {
        return List.of(key.host(), key.place(), key.key().shortType(), key.key().fingerprint(), standing(key));
    }

    private static String standing(SeenHostKey key) {
        return key.standing().name().toLowerCase(Locale.ROOT);
    }
}

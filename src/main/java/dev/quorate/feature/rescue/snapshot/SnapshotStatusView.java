package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.format.snapshot.SnapshotStatus;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** Shows the status as etcdutl does: in the requested release, or by default in the one that the snapshot is from. */
record SnapshotStatusView(SnapshotStatus status, Compat compat) implements TableView {

    SnapshotStatusView(SnapshotStatus status) {
        this(status, Compat.AUTO);
    }

    @Override
    public View as(Compat release) {
        return new SnapshotStatusView(status, release);
    }

    /** Whether to show the storage version and count only live keys, as etcdutl does since 3.6. */
    private boolean versioned() {
        return compat == Compat.AUTO ? status.storageVersion().isPresent() : compat.since(Compat.V3_6);
    }

    private long keys() {
        return versioned() ? status.countedKeys() : status.entries();
    }

    private String version() {
        return status.storageVersion().map(EtcdVersion::toString).orElse("");
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields()
                .put("hash", Integer.toUnsignedLong(status.hash()))
                .put("revision", status.revision())
                .put("totalKey", keys())
                .put("totalSize", status.totalSize());
        return versioned() ? fields.put("version", version()).build() : fields.build();
    }

    @Override
    public Table table() {
        List<String> columns = versioned()
                ? List.of("hash", "revision", "total keys", "total size", "version")
                : List.of("hash", "revision", "total keys", "total size");
        return new Table(columns, List.of(row()));
    }

    private List<String> row() {
        Cells row = new Cells()
                .text(Integer.toHexString(status.hash()))
                .number(status.revision())
                .number(keys())
                .bytes(status.totalSize());
        return versioned() ? row.text(version()) : row;
    }

    @Override
    public void lines(LineSink out) {
        out.line(String.join(", ", row()));
    }

    @Override
    public void fields(LineSink out) {
        out.line("\"Hash\" : " + Integer.toUnsignedString(status.hash()));
        out.line("\"Revision\" : " + status.revision());
        out.line("\"Keys\" : " + keys());
        out.line("\"Size\" : " + status.totalSize());
        if (versioned()) {
            out.line("\"Version\" : " + version());
        }
    }
}

package dev.quorate.feature.rescue.snapshot;

import dev.quorate.change.snapshot.KeptSnapshot;
import dev.quorate.change.snapshot.SnapshotManifest;
import dev.quorate.change.snapshot.SnapshotStorage;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The snapshots in a folder, newest first. */
record KeptSnapshotsView(SnapshotStorage storage, List<KeptSnapshot> snapshots) implements View {

    private static final List<String> COLUMNS =
            List.of("name", "saved", "cluster", "member", "revision", "size", "remarks");

    @Override
    public Tree tree() {
        return Tree.array(snapshots.stream().map(this::tree).toList());
    }

    private Tree tree(KeptSnapshot snapshot) {
        var fields = Tree.fields()
                .put("file", storage.location(snapshot.name()))
                .put("saved", snapshot.saved().toString())
                .put("size", snapshot.size());
        snapshot.manifest().ifPresent(manifest -> fields.put("manifest", manifest.tree()));
        return fields.build();
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                        COLUMNS, snapshots.stream().map(KeptSnapshotsView::row).toList())
                .withExpendable(List.of("remarks", "member", "cluster"));
    }

    private static List<String> row(KeptSnapshot snapshot) {
        return List.of(
                snapshot.name(),
                snapshot.saved().toString(),
                snapshot.cluster(),
                snapshot.manifest().map(SnapshotManifest::member).orElse(""),
                snapshot.manifest()
                        .map(manifest -> Long.toString(manifest.revision()))
                        .orElse(""),
                ByteSize.text(snapshot.size()),
                snapshot.manifest().map(KeptSnapshotsView::remarks).orElse("no manifest"));
    }

    private static String remarks(SnapshotManifest manifest) {
        return Stream.concat(
                        manifest.authentication() ? Stream.of("authentication on") : Stream.of(),
                        manifest.alarms().stream())
                .collect(Collectors.joining(", "));
    }

    @Override
    public void lines(LineSink out) {
        table().writeLines(out);
    }

    @Override
    public void fields(LineSink out) {
        table().writeFields(out);
    }
}

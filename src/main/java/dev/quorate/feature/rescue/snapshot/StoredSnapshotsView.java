package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.SnapshotName;
import dev.quorate.backup.destination.Span;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The snapshots in a directory, newest first.
 *
 * @param spans of the continuous backup in the directory
 * @param caption lines about continuous backups
 * @param atTerminal whether the snapshots that Quorate saved before a change are marked
 */
record StoredSnapshotsView(
        SnapshotStorage storage,
        List<StoredSnapshot> snapshots,
        List<Span> spans,
        List<String> caption,
        boolean atTerminal)
        implements View {

    StoredSnapshotsView(SnapshotStorage storage, List<StoredSnapshot> snapshots) {
        this(storage, snapshots, List.of(), List.of(), false);
    }

    /** The names of the snapshots that are saved before an upgrade, a removal, a drill or a repair. */
    private static final Pattern SAFETY_SNAPSHOT = Pattern.compile("(before-.+|full|survivor)-\\d{8}T\\d{6}Z\\.db");

    private static final List<String> COLUMNS =
            List.of("name", "saved", "cluster", "member", "revision", "size", "remarks");

    @Override
    public Tree tree() {
        return Tree.array(snapshots.stream().map(this::tree).toList());
    }

    private Tree tree(StoredSnapshot snapshot) {
        var fields = Tree.fields()
                .put("file", storage.location(snapshot.name()))
                .put("saved", snapshot.saved().toString())
                .put("size", snapshot.size());
        revision(snapshot).ifPresent(revision -> fields.put("revision", revision));
        snapshot.manifest().ifPresent(manifest -> fields.put("manifest", manifest.tree()));
        SnapshotName.parse(snapshot.name())
                .flatMap(name -> spans.reversed().stream()
                        .filter(span -> span.beginsBy(name))
                        .findFirst())
                .ifPresent(span -> fields.put("span", SpansView.tree(span)));
        return fields.build();
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public Table table() {
        List<String> lines = new ArrayList<>(caption);
        List<String> own = snapshots.stream()
                .filter(this::isMarked)
                .map(StoredSnapshot::name)
                .toList();
        if (!own.isEmpty()) {
            String others = own.size() == 1 ? "" : " and " + (own.size() - 1) + " more";
            lines.addFirst("Quorate saved " + own.getFirst() + others + " automatically, before a change.");
        }
        return Table.leftAligned(COLUMNS, snapshots.stream().map(this::row).toList())
                .withExpendable(
                        spans.isEmpty()
                                ? List.of("remarks", "member", "cluster")
                                : List.of("remarks", "member", "cluster", "saved", "revision"))
                .withCaption(String.join("\n", lines));
    }

    /** Those that are saved before a change have no manifest. On this machine, a few pages of the file tell. */
    private Optional<Long> revision(StoredSnapshot snapshot) {
        if (snapshot.manifest().isPresent() || !(storage instanceof LocalStorage)) {
            return snapshot.manifest().map(SnapshotManifest::revision);
        }
        try {
            return Optional.of(new SnapshotFile(snapshot.file()).newestRevision());
        } catch (OperatorException _) {
            return Optional.empty(); // damaged, or just deleted
        }
    }

    private List<String> row(StoredSnapshot snapshot) {
        return List.of(
                snapshot.name(),
                snapshot.saved().toString(),
                snapshot.cluster(),
                snapshot.manifest().map(SnapshotManifest::member).orElse(""),
                revision(snapshot).map(String::valueOf).orElse(""),
                ByteSize.text(snapshot.size()),
                snapshot.manifest()
                        .map(StoredSnapshotsView::remarks)
                        .orElse(isMarked(snapshot) ? "safety snapshot" : "no manifest"));
    }

    private boolean isMarked(StoredSnapshot snapshot) {
        return atTerminal
                && snapshot.manifest().isEmpty()
                && SAFETY_SNAPSHOT.matcher(snapshot.name()).matches();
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
        caption.forEach(out::line);
    }

    @Override
    public void fields(LineSink out) {
        table().writeFields(out);
    }
}

package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.destination.SnapshotName;
import dev.quorate.backup.destination.Span;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Saved snapshots, newest first.
 *
 * @param spans of the continuous backup in the directory
 * @param caption lines about continuous backups
 * @param atTerminal whether the snapshots that Quorate saved before a change are marked
 */
record StoredSnapshotsView(List<Entry> entries, List<Span> spans, List<String> caption, boolean atTerminal)
        implements TableView {

    /**
     * @param name that other commands accept for it
     * @param warning why it should not be restored; empty if nothing is known against it
     */
    record Entry(SnapshotLocations.Found found, String name, String warning) {
        static Entry of(SnapshotLocations.Found found) {
            return new Entry(found, found.snapshot().name(), "");
        }
    }

    StoredSnapshotsView(List<SnapshotLocations.Found> snapshots) {
        this(snapshots.stream().map(Entry::of).toList(), List.of(), List.of(), false);
    }

    /** The names of the snapshots that are saved before an upgrade, a removal, a drill or a repair. */
    private static final Pattern SAFETY_SNAPSHOT = Pattern.compile("(before-.+|full|survivor)-\\d{8}T\\d{6}Z\\.db");

    private static final DateTimeFormatter SAVED = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final List<String> COLUMNS =
            List.of("name", "saved", "cluster", "member", "revision", "size", "remarks");

    @Override
    public Tree tree() {
        return Tree.array(entries, this::tree);
    }

    private Tree tree(Entry entry) {
        StoredSnapshot snapshot = entry.found().snapshot();
        var fields = Tree.fields()
                .put("file", entry.found().location())
                .put("saved", snapshot.saved().toString())
                .put("size", snapshot.size());
        revision(entry.found()).ifPresent(revision -> fields.put("revision", revision));
        if (!entry.warning().isEmpty()) {
            fields.put("warning", entry.warning());
        }
        snapshot.manifest().ifPresent(manifest -> fields.put("manifest", manifest.tree()));
        SnapshotName.parse(snapshot.name())
                .flatMap(name -> spans.reversed().stream()
                        .filter(span -> span.beginsBy(name))
                        .findFirst())
                .ifPresent(span -> fields.put("span", SpansView.tree(span)));
        return fields.build();
    }

    @Override
    public Table table() {
        List<String> lines = new ArrayList<>(caption);
        List<String> own = entries.stream()
                .map(entry -> entry.found().snapshot())
                .filter(this::isMarked)
                .map(StoredSnapshot::name)
                .toList();
        if (!own.isEmpty()) {
            String others = own.size() == 1 ? "" : " and " + (own.size() - 1) + " more";
            lines.addFirst("Quorate saved " + own.getFirst() + others + " automatically, before a change.");
        }
        return Table.leftAligned(COLUMNS, entries.stream().map(this::row).toList())
                .withExpendable(List.of("remarks", "member", "cluster", "saved", "revision"))
                .withCaption(String.join("\n", lines));
    }

    /** Those that are saved before a change have no manifest. On this machine, a few pages of the file tell. */
    private Optional<Long> revision(SnapshotLocations.Found found) {
        StoredSnapshot snapshot = found.snapshot();
        if (snapshot.manifest().isPresent() || !(found.storage() instanceof LocalStorage)) {
            return snapshot.manifest().map(SnapshotManifest::revision);
        }
        try {
            return Optional.of(new SnapshotFile(snapshot.file()).newestRevision());
        } catch (OperatorException _) {
            return Optional.empty(); // damaged, or just deleted
        }
    }

    private List<String> row(Entry entry) {
        StoredSnapshot snapshot = entry.found().snapshot();
        return new Cells()
                .text(entry.name())
                .text(snapshot.saved().toString())
                .text(snapshot.cluster())
                .cell(snapshot.manifest()
                        .map(manifest -> Cell.of(manifest.member()))
                        .orElse(Cell.NONE))
                .cell(revision(entry.found()).map(Cell::of).orElse(Cell.NONE))
                .bytes(snapshot.size())
                .text(entry.warning().isEmpty() ? remarks(snapshot) : entry.warning());
    }

    private String remarks(StoredSnapshot snapshot) {
        return snapshot.manifest()
                .map(StoredSnapshotsView::remarks)
                .orElse(isMarked(snapshot) ? "safety snapshot" : "no manifest");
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
    public Table forPerson(Table table) {
        return table.withCells("saved", time -> SAVED.format(Instant.parse(time)))
                .withCells(
                        "remarks",
                        text -> text.equals("no manifest") ? "origin unknown (no matching .json file)" : text);
    }
}

package dev.quorate.backup.destination;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of one unbroken history, as their names describe them. All lists have the oldest first.
 *
 * @param missing snapshots of which only the manifest is left
 * @param checks the recorded result for each of the snapshots
 */
public record Series(
        Instant id,
        List<SnapshotName> snapshots,
        List<SnapshotName> missing,
        List<StoredChangeFile> files,
        Map<SnapshotName, SelfCheckResult> checks) {

    private static final String MANIFEST = ".json";

    /** The series that the files {@code names} belong to, the oldest first. Other files are ignored. */
    public static List<Series> among(Set<String> names) {
        List<SnapshotName> snapshots = snapshots(names.stream());
        List<SnapshotName> missing = snapshots(names.stream()
                .filter(name -> name.endsWith(MANIFEST))
                .map(name -> name.substring(0, name.length() - MANIFEST.length()))
                .filter(name -> !names.contains(name)));
        List<StoredChangeFile> files = files(names);
        Map<SnapshotName, SelfCheckResult> checks = snapshots.stream()
                .collect(
                        Collectors.toMap(name -> name, name -> SelfCheckResult.recorded(name, names), (one, _) -> one));
        return Stream.concat(
                        snapshots.stream().map(SnapshotName::series),
                        files.stream().map(file -> file.name().series()))
                .distinct()
                .sorted()
                .map(id -> new Series(
                        id,
                        snapshots.stream()
                                .filter(each -> each.series().equals(id))
                                .toList(),
                        missing.stream()
                                .filter(each -> each.series().equals(id))
                                .toList(),
                        files.stream()
                                .filter(each -> each.name().series().equals(id))
                                .toList(),
                        checks))
                .toList();
    }

    private static List<SnapshotName> snapshots(Stream<String> names) {
        return names.flatMap(name -> SnapshotName.parse(name).stream())
                .sorted(Comparator.comparingLong(SnapshotName::revision).thenComparing(SnapshotName::saved))
                .toList();
    }

    private static List<StoredChangeFile> files(Set<String> names) {
        Map<ChangeFileName, TreeSet<Long>> pieces =
                new TreeMap<>(Comparator.comparingInt(ChangeFileName::number).thenComparing(ChangeFileName::text));
        for (String name : names) {
            ChangeFileName.parse(name).ifPresent(file -> {
                Set<Long> offsets = pieces.computeIfAbsent(file, _ -> new TreeSet<>());
                if (!name.endsWith(".changes")) {
                    offsets.add(Long.valueOf(name.substring(name.lastIndexOf('.') + 1)));
                }
            });
        }
        return pieces.entrySet().stream()
                .map(file -> new StoredChangeFile(file.getKey(), List.copyOf(file.getValue())))
                .toList();
    }

    /** The oldest snapshot that it has or should have; without any, one for the beginning of its changes. */
    SnapshotName first() {
        return Stream.concat(snapshots.stream(), missing.stream())
                .min(Comparator.comparingLong(SnapshotName::revision).thenComparing(SnapshotName::saved))
                .orElseGet(() -> new SnapshotName(id, name(0).after(), name(0).begun()));
    }

    ChangeFileName name(int index) {
        return files.get(index).name();
    }

    /** The index of the last change file whose name passes {@code test}; -1 if there is none. */
    int last(Predicate<ChangeFileName> test) {
        int index = files.size() - 1;
        while (index >= 0 && !test.test(name(index))) {
            index--;
        }
        return index;
    }

    /** Whether it has a snapshot, and by their numbers all change files after the newest one. */
    public boolean reachesItsEnd() {
        int first = snapshots.isEmpty()
                ? -1
                : last(file -> file.after() <= snapshots.getLast().revision());
        return first >= 0 && files.getLast().name().number() - name(first).number() < files.size() - first;
    }

    public SelfCheckResult check(SnapshotName snapshot) {
        return checks.getOrDefault(snapshot, SelfCheckResult.UNKNOWN);
    }

    /** The snapshots that are known to differ from the previous one plus the saved changes. */
    List<SnapshotName> mismatches() {
        return snapshots.stream()
                .filter(snapshot -> check(snapshot) == SelfCheckResult.FAILED)
                .toList();
    }

    /** Whether the changes from {@code base} up to {@code revision} include some that failed the self-check. */
    boolean usesFailedChanges(SnapshotName base, long revision) {
        int index = snapshots.indexOf(base);
        for (int next = index + 1; next < snapshots.size(); next++) {
            if (snapshots.get(next - 1).revision() < revision && check(snapshots.get(next)) == SelfCheckResult.FAILED) {
                return true;
            }
        }
        return false;
    }
}

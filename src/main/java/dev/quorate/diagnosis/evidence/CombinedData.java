package dev.quorate.diagnosis.evidence;

import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.OtherDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds another database for the log of a member whose own is damaged or out of date: that of another member, or a snapshot on this
 * machine. Together they can have writes that no single source has.
 *
 * @param members the data of the members that have any, by name
 * @param snapshots the files that may be used
 */
public record CombinedData(Map<String, DataDirectory> members, List<Path> snapshots) {

    /** The snapshots of a cluster on this machine. */
    public static List<Path> snapshotsOf(ClusterDirectory home) {
        Path folder = home.directory().resolve("snapshots");
        return Files.isDirectory(folder)
                ? new LocalStorage(folder)
                        .snapshots().stream().map(StoredSnapshot::file).toList()
                : List.of();
    }

    /** {@code data}, with the database on which its log keeps most. */
    public DataDirectory bestFor(DataDirectory data) throws InterruptedException {
        if (!data.mayGainByOtherDatabase()) {
            return data;
        }
        Set<Long> sameCluster = members.values().stream()
                .filter(each -> each.clusterId() == data.clusterId())
                .map(DataDirectory::memberId)
                .collect(Collectors.toSet());
        return databases().stream()
                .filter(other -> other.database().cluster().members().stream()
                        .anyMatch(member -> sameCluster.contains(member.id())))
                .flatMap(other -> data
                        .continuing(other)
                        .filter(combined -> keepsMore(combined, other))
                        .map(combined -> Map.entry(combined, other))
                        .stream())
                .sorted(Map.Entry.comparingByKey(Comparator.comparing(DataDirectory::kept)
                        .thenComparingLong(DataDirectory::consistentIndex)
                        .reversed()))
                .filter(found -> found.getValue()
                        .snapshot()
                        .map(CombinedData::isUndamaged)
                        .orElse(true))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(data);
    }

    private List<OtherDatabase> databases() throws InterruptedException {
        List<OtherDatabase> all = new ArrayList<>();
        members.forEach((name, data) ->
                data.database().ifPresent(found -> all.add(new OtherDatabase(name, Optional.empty(), found))));
        for (Path file : snapshots) {
            DataDirectories.local()
                    .database(file)
                    .ifPresent(found ->
                            all.add(new OtherDatabase(String.valueOf(file.getFileName()), Optional.of(file), found)));
        }
        all.sort(Comparator.comparing(OtherDatabase::name));
        return all;
    }

    /** The member that has the database may reach as far with its own log. */
    private boolean keepsMore(DataDirectory combined, OtherDatabase other) {
        return Optional.ofNullable(members.get(other.name()))
                .filter(_ -> other.snapshot().isEmpty())
                .map(owner -> combined.kept().compareTo(owner.kept()) > 0)
                .orElse(true);
    }

    private static boolean isUndamaged(Path snapshot) {
        try {
            VerifiedSnapshot.of(snapshot);
            return true;
        } catch (OperatorException _) {
            return false; // the next one is tried
        }
    }
}

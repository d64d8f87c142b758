package dev.quorate.backup.salvage;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.data.DataRanking;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the {@link DataRanking} of copies of data directories means for {@code snapshot copy}. */
public record RankedCopies(DataRanking<SalvageSource> copies, CombinedData others) {

    /** @throws OperatorException if nothing can be saved, or the copies cannot be compared */
    public static RankedCopies of(List<SalvageSource> members, BaseSnapshots snapshots) throws InterruptedException {
        var others = new CombinedData(members, snapshots);
        int voters = members.stream()
                .mapToInt(member -> member.data().voters())
                .max()
                .orElse(0);
        List<SalvageSource> all = others.best();
        requireOneHistory(DataDirectory.byKeptData(all, SalvageSource::data));
        var ranked = new RankedCopies(DataRanking.of(all, KnownMembership.of(voters)), others);
        ranked.requireAny();
        return ranked;
    }

    private void requireAny() {
        if (copies.best().isPresent()) {
            return;
        }
        throw OperatorException.of(
                ExitCode.ERROR,
                String.join(
                        "; ",
                        Stream.concat(
                                        Stream.of("no snapshot can be made"),
                                        copies.excluded().stream().map(RankedCopies::unused))
                                .toList()),
                "add the data directory of another member, or a snapshot of this cluster that the log continues: snapshot copy DIRECTORY backup.db FILE");
    }

    /** A restore starts the log again, so the positions in logs from before and after it say nothing about their order. */
    private static void requireOneHistory(List<SalvageSource> usable) throws InterruptedException {
        for (SalvageSource other : usable.stream().skip(1).toList()) {
            DataDirectory first = usable.getFirst().data();
            long cluster = other.data().clusterId();
            if ((cluster != 0 && first.clusterId() != 0 && cluster != first.clusterId())
                    || other.data().revision() > first.highestRevision()
                    || (other.data().startable() && usable.getFirst().contradicts(other))) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "the data directories are from different clusters, or from before and after a restore: "
                                + usable.stream().map(RankedCopies::origin).collect(Collectors.joining(", ")),
                        "specify only the directories of one cluster; if they are in an archive, unpack it first");
            }
        }
    }

    private static String origin(SalvageSource member) {
        return "%s (cluster %x, revision %d)"
                .formatted(
                        member.name(), member.data().clusterId(), member.data().revision());
    }

    public SalvageSource best() {
        return copies.best().orElseThrow();
    }

    /** A line for each copy, the best first. */
    public List<String> ranking() {
        List<String> lines = new ArrayList<>();
        for (SalvageSource member : copies.usable()) {
            DataDirectory data = member.data();
            String has = data.part()
                    .map(part -> "is damaged (%s); it still has %s"
                            .formatted(data.damage().orElse(""), part.text()))
                    .orElse("has its database and its log up to index %d (term %d)"
                            .formatted(data.lastIndex(), data.lastTerm()));
            lines.add((copies.usable().size() > 1 ? (lines.size() + 1) + ". " : "") + member.name() + " " + has
                    + data.unusedLog().map("; "::concat).orElse(""));
        }
        for (DataRanking.Excluded<SalvageSource> member : copies.excluded()) {
            String name = member.copy().name();
            lines.add(
                    best().data()
                                    .part()
                                    .filter(part -> part.isRebuiltFrom(name))
                                    .isPresent()
                            ? "%s is damaged (%s); its database was rebuilt from its undamaged pages"
                                    .formatted(
                                            name, member.copy().data().damage().orElse(""))
                            : unused(member));
        }
        return lines;
    }

    private static String unused(DataRanking.Excluded<SalvageSource> member) {
        return member.copy().name() + " cannot be used: " + member.text();
    }

    /** etcd acknowledges a write only when a majority has it in its log, so the complete logs of any majority have every such write. */
    public String loss() throws InterruptedException {
        DataDirectory best = best().data();
        Set<Long> complete = new HashSet<>();
        for (SalvageSource member : Stream.concat(
                        copies.usable().stream(), copies.excluded().stream().map(DataRanking.Excluded::copy))
                .toList()) {
            if (copies.isCurrent(member)
                    && isKeptCompletely(member.data())
                    && member.reader().endsCleanly(member.data().log())) {
                complete.add(member.data().memberId());
            }
        }
        if (best.voters() > 0 && complete.size() >= Quorum.majorityOf(best.voters())) {
            return "no acknowledged write is lost, provided that etcd had stopped before its files were copied";
        }
        if (!best.log().exists()) {
            return "warning: writes after revision %d may be lost, because only the write-ahead log would have them; if it has its own directory, add --wal-dir DIRECTORY"
                    .formatted(best.revision());
        }
        String lost = "warning: " + laterWrites(best.kept().index());
        if (best.log().damage().isEmpty() && !best().reader().endsCleanly(best.log())) {
            lost += "; the write-ahead log does not end as etcd leaves it, so its end may be missing";
        }
        // The number is not given, because after a restore the database of etcd 3.4 also lists the old members.
        return best.voters() == 1
                ? lost
                : lost
                        + "; if the cluster had other members, add their data directories, because a majority has every acknowledged write";
    }

    private String laterWrites(long kept) throws InterruptedException {
        for (SalvageSource member : others.members()) {
            Optional<String> known = copies.isCurrent(member)
                            && member.data().clusterId() == best().data().clusterId()
                    ? member.lossAfter(kept)
                    : Optional.empty();
            if (known.isPresent()) {
                return known.get();
            }
        }
        return "writes after log index %d may be lost, but the files do not show whether there were any"
                .formatted(kept);
    }

    private boolean isKeptCompletely(DataDirectory data) {
        DataDirectory best = best().data();
        return !data.logEndsBefore(data)
                && !data.hasSupersededLog()
                && data.log().last().compareTo(best.kept()) <= 0
                && best.database().stream()
                        .flatMap(found -> found.cluster().members().stream())
                        .anyMatch(member -> member.id() == data.memberId() && !member.learner());
    }

    /** The version that the cluster last had. @throws OperatorException if the files do not say */
    public EtcdVersion version() throws InterruptedException {
        DataDirectory data = best().data();
        Optional<EtcdVersion> stored =
                data.database().flatMap(found -> found.cluster().clusterVersion());
        return Stream.of(
                        stored,
                        DataDirectories.local().clusterVersion(best().logDirectory()),
                        data.database().flatMap(MemberDatabase::storageVersion))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        best().name()
                                + " does not record a version of etcd, so its member never joined a running cluster",
                        "specify the data directory of another member"));
    }

    /** A warning for each of the snapshots that has more than the result at {@code revision}. */
    public List<String> laterSnapshots(long revision) throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        for (SnapshotLocations.Found snapshot :
                others.snapshots().newestFirst(best().data().clusterId())) {
            others.snapshots()
                    .read(snapshot, _ -> false)
                    .map(changes -> changes.database().revision())
                    .filter(later -> later > revision)
                    .ifPresent(later -> warnings.add(
                            "warning: the snapshot %s has revision %d, so it is newer or from another cluster"
                                    .formatted(snapshot.location(), later)));
        }
        return warnings;
    }
}

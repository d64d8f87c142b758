package dev.quorate.backup.salvage;

import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.NewestChanges;
import dev.quorate.format.datadir.OtherDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds another database for the log of a member whose own is damaged or out of date: that of another member, or a snapshot.
 * Together they can have writes that no single source has.
 *
 * @param members those that have any data
 */
public record CombinedData(List<SalvageSource> members, BaseSnapshots snapshots) {

    /** Each may have to be downloaded. */
    private static final int MAX_SNAPSHOTS = 10;

    /** The result of an attempt to apply a log to a database. */
    private sealed interface Attempt {}

    private record Connected(DataDirectory data) implements Attempt {}

    private record Refused(String reason) implements Attempt {}

    /** The members, each with the database on which its log keeps most. A log that another member has too gets no snapshot. */
    public List<SalvageSource> best() throws InterruptedException {
        List<SalvageSource> best = new ArrayList<>();
        for (SalvageSource member : members) {
            boolean covered = members.stream()
                    .map(SalvageSource::data)
                    .filter(other -> other.knowsRevision()
                            && other.clusterId() == member.data().clusterId())
                    .anyMatch(
                            other -> other.kept().compareTo(member.data().log().last()) >= 0);
            best.add(covered ? onOtherMember(member) : bestFor(member));
        }
        return best;
    }

    /** {@code member}, with the database on which its log keeps most. */
    public SalvageSource bestFor(SalvageSource member) throws InterruptedException {
        SalvageSource best = onOtherMember(member);
        return best.data().mayGainByOtherDatabase() ? best.with(onSnapshot(best)) : best;
    }

    SalvageSource member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** These members, with {@code changed} in place of the one with its name. */
    public CombinedData with(SalvageSource changed) {
        return new CombinedData(
                members.stream()
                        .map(each -> each.name().equals(changed.name()) ? changed : each)
                        .toList(),
                snapshots);
    }

    /** {@code member}, with the database of another member if its log keeps more on that. */
    SalvageSource onOtherMember(SalvageSource member) throws InterruptedException {
        SalvageSource best = member;
        List<SalvageSource> owners = members.stream()
                .sorted(Comparator.comparingLong(owner -> -owner.data().consistentIndex()))
                .toList();
        for (SalvageSource owner : owners) {
            SalvageSource soFar = best;
            boolean fits = best.data().mayGainByOtherDatabase()
                    && owner.data()
                            .database()
                            .filter(found -> mismatch(soFar, found).isEmpty())
                            .isPresent();
            Optional<NewestChanges> base = fits ? owner.newestChanges() : Optional.empty();
            // The member that has the database may reach as far with its own log.
            if (base.isPresent()
                    && attempt(best, base.get(), owner.name(), Optional.empty(), owner.rebuilt())
                            instanceof Connected(DataDirectory data)
                    && data.kept().compareTo(owner.data().kept()) > 0) {
                best = member.with(data);
            }
        }
        return best;
    }

    private DataDirectory onSnapshot(SalvageSource member) throws InterruptedException {
        List<String> refusals = new ArrayList<>();
        List<SnapshotLocations.Found> candidates =
                snapshots.newestFirst(member.data().clusterId());
        for (SnapshotLocations.Found snapshot :
                candidates.stream().limit(MAX_SNAPSHOTS).toList()) {
            switch (attempt(member, snapshot)) {
                case Connected(DataDirectory data) -> {
                    return data;
                }
                case Refused(String reason) ->
                    refusals.add("the snapshot %s does not connect to them, because %s"
                            .formatted(snapshot.snapshot().name(), reason));
            }
        }
        String first = refusals.isEmpty() ? "no snapshot was found to apply them to" : refusals.getFirst();
        String rest = refusals.size() > 1 ? "; other snapshots that do not connect: " + (refusals.size() - 1) : "";
        return member.data()
                .withUnusedLog(String.join(
                        "; ",
                        Stream.concat(Stream.of(first + rest), snapshots.unread().stream())
                                .toList()));
    }

    private Attempt attempt(SalvageSource member, SnapshotLocations.Found snapshot) throws InterruptedException {
        Optional<NewestChanges> base =
                snapshots.read(snapshot, found -> mismatch(member, found).isEmpty());
        return base.isEmpty()
                ? new Refused("it is damaged or cannot be read")
                : attempt(
                        member,
                        base.get(),
                        snapshot.snapshot().name(),
                        Optional.of(snapshot.location()),
                        Optional.empty());
    }

    private Attempt attempt(
            SalvageSource member, NewestChanges base, String name, Optional<String> location, Optional<Path> rebuilt)
            throws InterruptedException {
        Optional<String> mismatch = mismatch(member, base.database());
        if (mismatch.isPresent()) {
            return new Refused(mismatch.get());
        }
        OptionalLong writes = member.reader()
                .writesAfter(base, member.logDirectory(), member.data().entries());
        return writes.isEmpty()
                ? new Refused("its last changes were not found in the log")
                : new Connected(member.data()
                        .continuing(new OtherDatabase(name, location, base.database(), writes.getAsLong()), rebuilt));
    }

    /** What can be seen without reading the log again. */
    private Optional<String> mismatch(SalvageSource member, MemberDatabase database) {
        Set<Long> sameCluster = members.stream()
                .map(SalvageSource::data)
                .filter(each -> each.clusterId() == member.data().clusterId())
                .map(DataDirectory::memberId)
                .collect(Collectors.toSet());
        return database.cluster().members().stream().anyMatch(each -> sameCluster.contains(each.id()))
                ? member.data().gapTo(database)
                : Optional.of("it is from another cluster, or from before a recovery");
    }
}

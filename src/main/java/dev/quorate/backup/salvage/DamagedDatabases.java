package dev.quorate.backup.salvage;

import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.salvage.DamagedDatabase.MemberFiles;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.salvage.SalvageYield;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The members whose own database cannot be used, and whose log goes further than anything that can. The newest log decides what the
 * data should be. Only then does it matter whose database gets closest to that.
 */
public final class DamagedDatabases implements AutoCloseable {

    private final List<SalvageSource> members;
    private final Host here;
    private final Path work;

    /** The index of each damaged database, if no member is undamaged. */
    private final Map<String, Long> stored = new HashMap<>();

    /** With the databases that have been rebuilt so far. */
    private CombinedData all;

    /** Only one is in memory at a time. */
    private @Nullable DamagedDatabase open;

    /**
     * Reads nothing yet.
     *
     * @param combined the members of {@code all}, each with the database on which its log keeps most
     * @param here this machine; the files of any other host are downloaded
     * @param work an existing directory on it, for temporary files and results
     */
    public DamagedDatabases(CombinedData all, List<SalvageSource> combined, Host here, Path work)
            throws InterruptedException {
        Optional<LogPosition> kept = DataDirectory.byKeptData(combined, SalvageSource::data).stream()
                .findFirst()
                .map(best -> best.data().kept());
        this.all = all;
        for (SalvageSource each : all.members()) {
            // Its log may have lost its end.
            if (each.data().database().isEmpty()
                    && all.members().stream().noneMatch(other -> other.data().startable())) {
                stored.put(each.name(), each.storedIndex());
            }
        }
        this.members = all.members().stream()
                .filter(each -> each.data().database().isEmpty() || each.data().mayGainByOtherDatabase())
                .filter(each -> kept.isEmpty()
                        || each.data().log().last().compareTo(kept.get()) > 0
                        || stored.getOrDefault(each.name(), 0L) > kept.get().index())
                .sorted(Comparator.comparing(
                                (SalvageSource each) -> each.data().log().last(), Comparator.reverseOrder())
                        .thenComparing(each -> each.data().log().damage().isPresent()))
                .toList();
        this.here = here;
        this.work = work;
    }

    /** The longest log comes first. */
    public List<SalvageSource> members() {
        return members;
    }

    /** Whether {@code data} keeps all of the newest log, and goes as far as the damaged databases. */
    public boolean endWith(DataDirectory data) {
        return members.isEmpty()
                || (data.kept().compareTo(newest()) >= 0
                        && stored.values().stream()
                                .allMatch(index -> index <= data.kept().index()));
    }

    /** Whether {@code data} would keep entries that the newest log may have replaced. */
    public boolean supersede(DataDirectory data) {
        return !members.isEmpty() && data.mayBeDeposedBy(members.getFirst().data());
    }

    /**
     * A member with the newest log, and with a database that was rebuilt as it was after a commit that this log continues.
     *
     * @param orEarlier whether data that lacks only the last writes will do otherwise
     */
    public Optional<SalvageSource> exact(boolean orEarlier) throws InterruptedException {
        List<SalvageSource> earlier = new ArrayList<>();
        for (SalvageSource member : members) {
            Optional<SalvageSource> rebuilt =
                    open(new MemberFiles(member, member)).rebuildExactly();
            if (rebuilt.isPresent()) {
                SalvageSource best = continued(rebuilt.get());
                if (endWith(best.data())) {
                    return Optional.of(best);
                }
                earlier.add(best);
            }
        }
        return earlier.stream()
                .filter(each -> orEarlier && !supersede(each.data()))
                .max(Comparator.comparing(each -> each.data().kept()));
    }

    /** {@code rebuilt}, or the member whose log goes furthest on its database. */
    private SalvageSource continued(SalvageSource rebuilt) throws InterruptedException {
        all = all.with(rebuilt);
        SalvageSource best = rebuilt;
        for (SalvageSource member : members) {
            if (member.data().log().last().compareTo(best.data().kept()) > 0) {
                SalvageSource joined = all.onOtherMember(member);
                if (joined.rebuilt().isPresent()
                        && joined.data().kept().compareTo(best.data().kept()) > 0) {
                    best = joined;
                }
            }
        }
        return best;
    }

    private LogPosition newest() {
        return members.getFirst().data().log().last();
    }

    /** As much as the newest log can give, with the help of all databases and the snapshots; empty if that is no key. */
    public Optional<InexactData> inexact() throws InterruptedException {
        if (members.isEmpty()) {
            return Optional.empty();
        }
        List<MemberFiles> candidates = candidates();
        MemberFiles best = candidates.getFirst();
        Optional<SalvageYield> most = Optional.empty();
        for (MemberFiles each : candidates.size() > 1 ? candidates : List.<MemberFiles>of()) {
            Optional<SalvageYield> found = yieldOf(each);
            if (found.isPresent() && (most.isEmpty() || found.get().compareTo(most.get()) > 0)) {
                most = found;
                best = each;
            }
        }
        return open(best).partial(all);
    }

    /** Each database of the cluster with its own log if that is the newest, and otherwise with the newest. */
    private List<MemberFiles> candidates() {
        SalvageSource first = members.getFirst();
        List<MemberFiles> candidates = new ArrayList<>(List.of(new MemberFiles(first, first)));
        for (SalvageSource other : all.members()) {
            if (!other.name().equals(first.name())
                    && other.data().clusterId() == first.data().clusterId()) {
                MemberLog log = other.data().log();
                boolean current = log.last().equals(newest()) && log.damage().isEmpty();
                candidates.add(new MemberFiles(current ? other : first, other));
            }
        }
        return candidates;
    }

    /** Empty if they cannot be read, because other files may do. */
    private Optional<SalvageYield> yieldOf(MemberFiles files) throws InterruptedException {
        try {
            return open(files).partial(all).map(data -> data.database().yielded());
        } catch (OperatorException _) {
            return Optional.empty();
        } finally {
            close();
        }
    }

    private DamagedDatabase open(MemberFiles files) {
        if (open == null || !open.files().equals(files)) {
            close();
            open = new DamagedDatabase(files, here, work);
        }
        return open;
    }

    @Override
    public void close() {
        if (open != null) {
            open.close();
            open = null;
        }
    }
}

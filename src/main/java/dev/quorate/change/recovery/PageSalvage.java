package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.salvage.CombinedData;
import dev.quorate.backup.salvage.DamagedDatabases;
import dev.quorate.backup.salvage.InexactData;
import dev.quorate.backup.salvage.OmittedKeys;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.backup.salvage.SalvageSource;
import dev.quorate.format.datadir.MemberLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rebuilds the damaged database of a member on this machine, if no other data has as much. A plan asks several times, so the result
 * is kept as long as the files do not change.
 */
public final class PageSalvage {
    private final Host here;
    private final Path work;
    private final boolean lossAccepted;
    private final OmittedKeys omitted;
    private List<FileState> read = List.of();
    private Optional<Rescued> rescued = Optional.empty();

    /** @param loss empty if its database is exact */
    record Rescued(SalvageSource member, Optional<SalvageReport> loss) {}

    private record FileState(String member, MemberLog log, Optional<String> damage, Optional<FileFacts> database) {}

    /**
     * @param work a directory on {@code here} that exists until the recovery has ended
     * @param lossAccepted whether a result that is not exact may be used
     */
    public PageSalvage(Host here, Path work, boolean lossAccepted, OmittedKeys omitted) {
        this.omitted = omitted;
        this.here = here;
        this.work = work;
        this.lossAccepted = lossAccepted;
    }

    boolean acceptsLoss() {
        return lossAccepted;
    }

    /** @param combined the members that may be chosen, each with the database on which its log keeps most */
    synchronized Optional<Rescued> of(CombinedData all, List<SalvageSource> combined) throws InterruptedException {
        try (var damaged = new DamagedDatabases(all, combined, here, work)) {
            List<FileState> now = new ArrayList<>();
            for (SalvageSource member : damaged.members()) {
                now.add(new FileState(
                        member.name(),
                        member.data().log(),
                        member.data().damage(),
                        member.host().files().stat(member.database())));
            }
            if (!now.equals(read)) {
                rescued = rescue(damaged);
                read = now;
            }
            return rescued;
        }
    }

    private Optional<Rescued> rescue(DamagedDatabases damaged) throws InterruptedException {
        Optional<SalvageSource> exact = damaged.exact(!lossAccepted);
        Optional<InexactData> inexact = exact.isEmpty() && lossAccepted
                ? damaged.inexact().map(data -> data.without(omitted))
                : Optional.empty();
        return inexact.isPresent()
                ? Optional.of(new Rescued(
                        inexact.get().asDatabaseIn(work),
                        Optional.of(inexact.get().report())))
                : exact.map(member -> new Rescued(member, Optional.empty()));
    }
}

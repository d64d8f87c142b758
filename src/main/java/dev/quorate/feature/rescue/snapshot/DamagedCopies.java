package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.salvage.CombinedData;
import dev.quorate.backup.salvage.DamagedDatabases;
import dev.quorate.backup.salvage.InexactData;
import dev.quorate.backup.salvage.OmittedKeys;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.backup.salvage.SalvageSource;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.data.Exclusion;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The part of {@code snapshot copy} for data directories whose database is damaged.
 *
 * @param work a directory on {@code here} for temporary files
 */
record DamagedCopies(Invocation invocation, CombinedData all, Host here, Path work) {
    static final Flag<Boolean> SALVAGE =
            Flag.bool("salvage", "accept a result with lost or uncertain keys from a damaged database");

    /** What the copies can give. */
    sealed interface Outcome {}

    /** The copies, with a database that was rebuilt exactly in place of a damaged one, if that gains anything. */
    record Whole(List<SalvageSource> members) implements Outcome {}

    /** @param snapshot empty in a dry run */
    record Salvaged(SalvageSource member, SalvageReport report, Optional<VerifiedSnapshot> snapshot)
            implements Outcome {}

    /** @throws OperatorException if only a result with a loss can be had, and the operator does not accept it */
    Outcome examine() throws InterruptedException {
        List<SalvageSource> combined = all.best();
        try (var damaged = new DamagedDatabases(all, combined, here, work)) {
            Optional<SalvageSource> exact = damaged.exact(!invocation.get(SALVAGE));
            CombinedData whole = exact.map(all::with).orElse(all);
            Optional<DataDirectory> best = exact.or(
                            () -> DataDirectory.byKeptData(combined, SalvageSource::data).stream()
                                    .findFirst())
                    .map(SalvageSource::data);
            if (damaged.members().isEmpty() || best.filter(damaged::endWith).isPresent()) {
                return new Whole(whole.members());
            }
            if (!invocation.get(SALVAGE)
                    && best.filter(data -> !damaged.supersede(data)).isPresent()) {
                invocation.note("with --salvage, later writes may be had from %s, but not exactly"
                        .formatted(damaged.members().getFirst().name()));
                return new Whole(whole.members());
            }
            return damaged.inexact()
                    .map(data -> accepted(data.without(OmittedKeys.of(invocation)), combined))
                    .orElse(new Whole(all.members()));
        }
    }

    private Outcome accepted(InexactData data, List<SalvageSource> combined) {
        for (SalvageSource each : combined) {
            invocation.note(
                    each.data().startable()
                            ? "%s has only the log up to index %d"
                                    .formatted(each.name(), each.data().lastIndex())
                            : each.name() + " is damaged: " + Exclusion.DAMAGED.text(each.data()));
        }
        SalvageReport report = data.report();
        data.sources().forEach(source -> invocation.note("also reading " + source));
        report.summary().forEach(invocation::note);
        OmittedKeys.of(invocation).unused(report).forEach(invocation::note);
        if (!invocation.get(SALVAGE)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "no snapshot can be made without a loss: " + report.headline(),
                    "add the data directory of another member, or a snapshot of this cluster that the log continues; or add --salvage to accept the loss");
        }
        new Confirmation(invocation).of(new Risk.Disruption(report.headline()), "no snapshot was written");
        return new Salvaged(
                data.member(),
                report,
                invocation.dryRun() ? Optional.empty() : Optional.of(data.save(work.resolve("made.db"))));
    }
}

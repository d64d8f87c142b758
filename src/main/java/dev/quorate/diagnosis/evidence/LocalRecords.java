package dev.quorate.diagnosis.evidence;

import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.records.Replacement;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.shared.RecordedChange;
import dev.quorate.diagnosis.result.SeenDiagnosis;
import dev.quorate.kernel.command.DryRunResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What this machine has recorded about recent events in a cluster.
 *
 * @param now the time at which the records were read
 * @param remembered earlier findings that the endpoints do not show
 * @param failures commands that have failed, while the cluster is still as they left it; the newest first
 * @param dryRuns those of recommended commands, by the command
 * @param retired whether a member that answers was excluded by a recovery
 * @param recoveryOpen whether a recovery was begun and is not complete
 * @param replacements those of members without hosts that were begun and are not complete
 * @param snapshot what a cluster without a cluster file can be restored from
 * @param lastPlan when a plan was last completed on the cluster
 * @param unfinished the operations that have begun and not ended, also those of which only the hosts know
 * @param unfinishedUnchecked why the hosts could not be asked for those
 * @param changes the latest ones that the hosts have on record, whoever made them; they are only shown
 */
public record LocalRecords(
        Instant now,
        List<SeenDiagnosis> remembered,
        List<FailedRepair> failures,
        Map<String, DryRunResult> dryRuns,
        boolean retired,
        boolean recoveryOpen,
        List<Replacement> replacements,
        Optional<RestorableSnapshot> snapshot,
        Optional<Instant> lastPlan,
        List<UnfinishedOperation> unfinished,
        Optional<Failure> unfinishedUnchecked,
        List<RecordedChange> changes) {
    public static final LocalRecords NONE = new LocalRecords(Instant.EPOCH, List.of(), List.of(), false, false);

    public LocalRecords(
            Instant now,
            List<SeenDiagnosis> remembered,
            List<FailedRepair> failures,
            boolean retired,
            boolean recoveryOpen) {
        this(
                now,
                remembered,
                failures,
                Map.of(),
                retired,
                recoveryOpen,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of());
    }

    public LocalRecords with(List<Replacement> open, Optional<RestorableSnapshot> source) {
        return new LocalRecords(
                now,
                remembered,
                failures,
                dryRuns,
                retired,
                recoveryOpen,
                open,
                source,
                lastPlan,
                unfinished,
                unfinishedUnchecked,
                changes);
    }

    public LocalRecords with(List<FailedRepair> failed, Map<String, DryRunResult> tried) {
        return new LocalRecords(
                now,
                remembered,
                failed,
                Map.copyOf(tried),
                retired,
                recoveryOpen,
                replacements,
                snapshot,
                lastPlan,
                unfinished,
                unfinishedUnchecked,
                changes);
    }

    public LocalRecords withRetired(boolean answers) {
        return new LocalRecords(
                now,
                remembered,
                failures,
                dryRuns,
                answers,
                recoveryOpen,
                replacements,
                snapshot,
                lastPlan,
                unfinished,
                unfinishedUnchecked,
                changes);
    }

    public LocalRecords afterPlan(Optional<Instant> end) {
        return new LocalRecords(
                now,
                remembered,
                failures,
                dryRuns,
                retired,
                recoveryOpen,
                replacements,
                snapshot,
                end,
                unfinished,
                unfinishedUnchecked,
                changes);
    }

    public LocalRecords with(List<UnfinishedOperation> operations) {
        return withUnfinished(operations, Optional.empty());
    }

    public LocalRecords withUnfinished(List<UnfinishedOperation> operations, Optional<Failure> unchecked) {
        return new LocalRecords(
                now,
                remembered,
                failures,
                dryRuns,
                retired,
                recoveryOpen,
                replacements,
                snapshot,
                lastPlan,
                operations,
                unchecked,
                changes);
    }

    public LocalRecords withChanges(List<RecordedChange> recent) {
        return new LocalRecords(
                now,
                remembered,
                failures,
                dryRuns,
                retired,
                recoveryOpen,
                replacements,
                snapshot,
                lastPlan,
                unfinished,
                unfinishedUnchecked,
                recent);
    }

    /** Without a recovery, for which the diagnosis has rules of its own. */
    public List<UnfinishedOperation> unfinishedChanges() {
        return unfinished.stream()
                .filter(operation -> operation.kind() != UnfinishedOperation.Kind.RECOVERY)
                .toList();
    }
}

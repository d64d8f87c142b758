package dev.quorate.change.evidence;

import dev.quorate.change.journal.SeenDiagnosis;
import java.time.Instant;
import java.util.List;

/**
 * What this machine has recorded about recent events in a cluster.
 *
 * @param now the time at which the records were read
 * @param remembered earlier findings that the endpoints do not show
 * @param failures commands that have failed, while the cluster is still as they left it; the newest first
 * @param retired whether a member that answers was excluded by a recovery
 * @param recoveryOpen whether a recovery was begun and is not complete
 */
public record LocalRecords(
        Instant now,
        List<SeenDiagnosis> remembered,
        List<FailedRepair> failures,
        boolean retired,
        boolean recoveryOpen) {
    public static final LocalRecords NONE = new LocalRecords(Instant.EPOCH, List.of(), List.of(), false, false);

    public LocalRecords with(List<FailedRepair> failed) {
        return new LocalRecords(now, remembered, failed, retired, recoveryOpen);
    }
}

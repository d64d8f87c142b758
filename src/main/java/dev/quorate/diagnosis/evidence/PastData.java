package dev.quorate.diagnosis.evidence;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.session.health.SizeLog;
import java.util.List;
import java.util.Optional;

/**
 * What this machine knows of the data that a cluster had.
 *
 * @param seen the revisions that this machine has seen of it, the oldest first
 * @param highest the highest revision that it is known to have had with its present data
 * @param snapshot the newest undamaged one here; searched for only without a quorum, or if the revision has fallen
 */
public record PastData(List<SizeLog.Entry> seen, Optional<RevisionRecord> highest, Optional<LastSnapshot> snapshot) {}

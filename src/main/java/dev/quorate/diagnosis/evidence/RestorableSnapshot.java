package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotSummary;
import java.util.List;

/**
 * A verified snapshot, or a copy of a member's database, from which the operator can restore a cluster without a cluster file.
 *
 * @param compressed whether it must be unpacked for etcdutl
 * @param databaseCopy whether it lacks the hash that a snapshot ends with
 * @param members the member list that it contains
 */
public record RestorableSnapshot(
        VerifiedSnapshot snapshot, boolean compressed, boolean databaseCopy, List<Member> members) {

    public RestorableSnapshot {
        members = List.copyOf(members);
    }

    /** @throws OperatorException if the file is damaged, or is not a snapshot */
    public static RestorableSnapshot of(OpenedSnapshot opened) {
        SnapshotFile file = opened.file();
        return new RestorableSnapshot(
                VerifiedSnapshot.ofSnapshotOrDatabase(file).movedTo(file.shown()),
                opened.copy().isPresent(),
                file.isDatabaseCopy(),
                SnapshotSummary.of(file).cluster().members());
    }
}

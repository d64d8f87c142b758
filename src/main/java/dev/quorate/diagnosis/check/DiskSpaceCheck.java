package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.session.health.DiskRoom;
import java.util.Optional;

/** Finds disks without room for the second copy of the database that a defragmentation writes. */
final class DiskSpaceCheck implements DoctorCheck {

    /** Bytes for the next files of the write-ahead log. */
    private static final long LOG_FILES = 256L << 20;

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            long needed = member.status().map(EndpointStatus::dbSizeInUse).orElse(0L) + LOG_FILES;
            Optional.ofNullable(cluster.machines().get(member.name()))
                    .filter(HostEvidence::knowsFree)
                    .map(HostEvidence::free)
                    .filter(free -> free < needed)
                    .ifPresent(free -> findings.add(
                            DiskRoom.isFull(free) ? Severity.BLOCKER : Severity.WARNING,
                            member.name(),
                            "only " + ByteSize.text(free) + " of disk space is free, but the member needs "
                                    + ByteSize.text(needed),
                            "delete old snapshots and data that was moved aside, or enlarge the disk"));
        }
    }
}

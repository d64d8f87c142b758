package dev.quorate.feature.observe.doctor.reading;

import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.session.health.LeaseCount;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.SizeLog;
import dev.quorate.session.health.V2Keys;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What is known about the data of a cluster.
 *
 * @param leases empty if they could not be counted
 * @param sizes that the console recorded earlier, oldest first
 * @param lastSnapshot when the newest snapshot on this machine was saved
 */
public record DataReadings(
        MemberHashes hashes,
        Optional<LeaseCount> leases,
        List<SizeLog.Entry> sizes,
        Optional<Instant> lastSnapshot,
        List<BackupProgress> continuous,
        V2Keys v2Keys) {

    /** Without a continuous backup and without v2 keys. */
    public DataReadings(
            MemberHashes hashes,
            Optional<LeaseCount> leases,
            List<SizeLog.Entry> sizes,
            Optional<Instant> lastSnapshot) {
        this(hashes, leases, sizes, lastSnapshot, List.of(), V2Keys.NONE);
    }
}

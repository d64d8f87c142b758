package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Member;
import java.util.Comparator;
import java.util.Optional;

/**
 * Whose data a data directory has. Unlike a {@link DataDirectory}, it takes only the first records of a log file, and so does not say
 * whether etcd can start.
 *
 * @param memberId unsigned; 0 if the log has lost it
 * @param clusterId unsigned; 0 if the log has lost it
 * @param database empty if it is missing or cannot be read
 */
public record StoredIdentity(long memberId, long clusterId, Optional<MemberDatabase> database) {

    /** The one whose database has applied most entries, and so has the newest member list, comes first. */
    public static final Comparator<StoredIdentity> NEWEST_FIRST =
            Comparator.comparingLong(StoredIdentity::consistentIndex).reversed();

    private long consistentIndex() {
        return database.map(found -> found.cluster().consistentIndex()).orElse(0L);
    }

    /** The revision of the database; 0 without one. */
    public long revision() {
        return database.map(MemberDatabase::revision).orElse(0L);
    }

    /** The entry of its member in its own member list. */
    public Optional<Member> ownEntry() {
        return database.stream()
                .flatMap(found -> found.cluster().members().stream())
                .filter(member -> member.id() == memberId)
                .findFirst();
    }
}

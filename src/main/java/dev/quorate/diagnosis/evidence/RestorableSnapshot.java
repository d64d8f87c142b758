package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotSummary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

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

    /**
     * The members to restore; none if a name has several sets of peer URLs. After a restore, etcd 3.4 keeps the former members in its
     * database, so a snapshot can list a member twice.
     */
    public static List<Member> voters(List<Member> listed) {
        Map<String, Member> voters = new TreeMap<>();
        for (Member member : listed) {
            if (member.started() && !member.learner()) {
                Member other = voters.put(member.name(), member);
                if (other != null && !other.peerUrls().equals(member.peerUrls())) {
                    return List.of();
                }
            }
        }
        listed.stream()
                .filter(member -> !member.started()
                        && !member.learner()
                        && !member.peerHosts().isEmpty())
                .filter(member -> voters.values().stream()
                        .noneMatch(named -> named.peerUrls().equals(member.peerUrls())))
                .toList()
                .forEach(member -> {
                    Member named = namedByUrl(member, voters.keySet());
                    voters.put(named.name(), named);
                });
        return List.copyOf(voters.values());
    }

    /** The database of etcd 3.5 can lack the name of a member. Any name serves a restore: the member announces its own when it starts. */
    private static Member namedByUrl(Member member, Set<String> taken) {
        String host = member.peerHosts().getFirst();
        return new Member(
                member.id(),
                taken.contains(host) ? host + "-" + member.hexId() : host,
                member.peerUrls(),
                member.clientUrls(),
                false);
    }
}

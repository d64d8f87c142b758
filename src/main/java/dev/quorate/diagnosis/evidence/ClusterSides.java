package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.diagnosis.evidence.EndpointEvidence.Identity;
import dev.quorate.format.datadir.DataDirectory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Sorts the members that answer by the cluster that they belong to. */
public record ClusterSides(ClusterEvidence evidence) {
    /** The side that clients can write to is kept, then the one with more voting members, then the one with more writes. */
    private static final Comparator<Side> KEPT_FIRST = Comparator.comparing(Side::hasQuorum)
            .thenComparingInt(Side::votes)
            .thenComparingLong(Side::revision)
            .reversed();

    /** The members of one cluster. Several endpoints can lead to the same member. */
    public record Side(List<Identity> members) {
        public List<String> names() {
            return members.stream().map(Identity::member).distinct().sorted().toList();
        }

        int votes() {
            return (int) members.stream()
                    .filter(member -> !member.learner())
                    .map(Identity::member)
                    .distinct()
                    .count();
        }

        public boolean hasQuorum() {
            return votes() >= Quorum.majorityOf(members.getFirst().voters());
        }

        public Identity fullest() {
            return members.stream()
                    .max(Comparator.comparingLong(Identity::revision))
                    .orElseThrow();
        }

        public long revision() {
            return fullest().revision();
        }

        public String text() {
            return "cluster %x: %s, revision %d"
                    .formatted(members.getFirst().clusterId(), String.join(", ", names()), revision());
        }
    }

    /** The side to keep comes first. Members without a leader fit several sides, so they are assigned last. */
    public List<Side> all() {
        List<Side> sides = new ArrayList<>();
        List<Identity> all = answering()
                .sorted(Comparator.comparing(member -> member.leader() == 0))
                .toList();
        for (Identity member : all) {
            sides.stream()
                    .filter(side -> side.members().getFirst().isWith(member))
                    .findFirst()
                    .ifPresentOrElse(
                            side -> side.members().add(member),
                            () -> sides.add(new Side(new ArrayList<>(List.of(member)))));
        }
        return sides.stream()
                .sorted(Comparator.comparing((Side side) -> !isRecovered(side, sides))
                        .thenComparing(side -> !hasMostMembers(side))
                        .thenComparing(KEPT_FIRST))
                .toList();
    }

    /** The sides that have writes, that of the largest cluster first. Empty if a recovery or most members show which to keep. */
    public List<Side> rivals() {
        List<Side> all = all();
        List<Side> used = all.stream()
                .filter(side -> side.revision() > 1)
                .sorted(Comparator.comparingInt((Side side) -> side.fullest().voters())
                        .thenComparingLong(Side::revision)
                        .reversed())
                .toList();
        boolean open = evidence.hosts()
                && used.size() > 1
                && !isRecovered(all.getFirst(), all)
                && !hasMostMembers(all.getFirst());
        return open ? used : List.of();
    }

    /**
     * Whether {@code side} has replaced the others in a recovery, however many members they have. The hosts with the record of that
     * may be out of reach, but every operator can see the raised revision.
     */
    private boolean isRecovered(Side side, List<Side> all) {
        return side.hasQuorum()
                && all.stream()
                        .filter(other -> !other.equals(side))
                        .allMatch(other -> evidence.site().history().outsiders().containsAll(other.names())
                                || side.revision() - other.revision() > ClusterRecord.RAISED);
    }

    /** A member that runs alone has a quorum too, and the others may be slow to answer. Their data shows where they belong. */
    private boolean hasMostMembers(Side side) {
        long id = side.members().getFirst().clusterId();
        List<String> own = evidence.names(member -> side.names().contains(member.name())
                || member.data()
                        .filter(data -> data.startable() && data.clusterId() == id)
                        .isPresent());
        return evidence.hosts()
                && own.size() >= Quorum.majorityOf(evidence.members().size());
    }

    private Stream<Identity> answering() {
        return evidence.client().identities();
    }

    /** The members that a recovery has excluded, and that answer again. */
    public Side old() {
        return new Side(answering().filter(this::isOld).toList());
    }

    /**
     * The excluded members that run with their old data. The member list and the files count too, because an endpoint may be too slow
     * to say which cluster it belongs to, and a member without a quorum may not answer at all.
     */
    public List<String> unfenced() {
        List<String> running = evidence.names(member ->
                (member.answers() && isListedAsOld(member)) || (member.hasProcess() && evidence.isRetired(member)));
        return Stream.concat(old().names().stream(), running.stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** The members that a recovery has excluded, and that are not known to have joined again. No record says which were fenced. */
    public List<String> excluded() {
        List<String> recorded =
                evidence.site().history().record().map(ClusterRecord::outsiders).orElse(List.of());
        Set<String> pending =
                evidence.site().recovery().map(UnfinishedRecovery::excluded).orElse(Set.of());
        return evidence.names(member -> (recorded.contains(member.name()) && !hasRejoined(member))
                || (pending.contains(member.name()) && !servesWith(member))
                || (!member.listed() && showsUnrecordedRecovery()));
    }

    /** The hosts with the record of a recovery may be out of reach, while its cluster responds with a raised revision. */
    private boolean showsUnrecordedRecovery() {
        Optional<ClusterRecord> record = evidence.site().history().record();
        long before = record.map(ClusterRecord::revision).orElse(0L);
        return !record.map(ClusterRecord::clusterId).equals(evidence.clusterId())
                && answering().anyMatch(member -> member.revision() - before > ClusterRecord.RAISED);
    }

    /** Somebody may have added it with other tools, which do not update the record. */
    private boolean hasRejoined(MemberEvidence member) {
        return evidence.state().isPresent() && member.state().isPresent() && !isListedAsOld(member);
    }

    /** Whether a member that takes part in the unfinished recovery still serves in one cluster with {@code member}. */
    private boolean servesWith(MemberEvidence member) {
        Set<String> without = evidence.site().recovery().orElseThrow().without();
        return evidence.quorum() && member.state().isPresent() && !without.containsAll(evidence.answering());
    }

    private boolean isListedAsOld(MemberEvidence member) {
        if (evidence.state().isEmpty() || member.state().isEmpty()) {
            return false;
        }
        long clusterId = evidence.state().get().clusterId();
        long memberId = member.state().get().member().id();
        return evidence.site()
                .history()
                .record()
                .filter(record -> record.retires(member.name(), clusterId, memberId))
                .isPresent();
    }

    /** Whether a member that is not {@link #old} knows a leader. */
    public boolean recoveredServes() {
        return answering().anyMatch(member -> !isOld(member) && member.leader() != 0);
    }

    /** If the recovery has kept the cluster's ID, an old member is one that still lists its old ID. */
    private boolean isOld(Identity member) {
        if (evidence.site().history().record().isEmpty()) {
            return false;
        }
        ClusterRecord record = evidence.site().history().record().get();
        long id = record.leftOut().stream()
                .filter(old ->
                        old.name().equals(member.member()) && member.members().contains(old.memberId()))
                .mapToLong(ExcludedMember::memberId)
                .findFirst()
                .orElse(0);
        return record.retires(member.member(), member.clusterId(), id);
    }

    /** The condition of a member in a split, where the member list may be that of the side that is given up. */
    public MemberCondition conditionOf(MemberEvidence member) {
        List<String> foreign = unfenced().isEmpty()
                ? all().stream().skip(1).flatMap(side -> side.names().stream()).toList()
                : unfenced();
        if (foreign.contains(member.name())) {
            return MemberCondition.FOREIGN;
        }
        return answering()
                .filter(kept -> kept.member().equals(member.name()))
                .map(kept -> kept.leader() == 0 ? MemberCondition.NO_LEADER : MemberCondition.SERVES)
                .findFirst()
                .orElseGet(() -> withoutAnswer(member));
    }

    /** If only the old cluster answers, the data of the recovered one must not look foreign. */
    private MemberCondition withoutAnswer(MemberEvidence member) {
        Optional<Long> recovered = evidence.site().history().record().map(ClusterRecord::clusterId);
        return recovered.isPresent()
                        && member.data().map(DataDirectory::clusterId).equals(recovered)
                        && !unfenced().isEmpty()
                ? member.condition(recovered)
                : evidence.conditionOf(member);
    }
}

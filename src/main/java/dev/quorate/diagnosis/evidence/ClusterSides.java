package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.diagnosis.evidence.EndpointEvidence.Identity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Sorts the members that answer by the cluster that they belong to. */
public record ClusterSides(ClusterEvidence evidence) {
    /** The side that clients can write to is kept, then the one with more voting members, then the one with more writes. */
    private static final Comparator<Side> KEPT_FIRST = Comparator.comparing(Side::hasQuorum)
            .thenComparingInt(Side::votes)
            .thenComparingLong(Side::revision)
            .reversed();

    /** Half of what a recovery adds to the revision by default: the old cluster may have taken writes since. */
    private static final long RAISED = 500_000_000;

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

        boolean hasQuorum() {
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
                        .thenComparing(KEPT_FIRST))
                .toList();
    }

    /**
     * Whether {@code side} has replaced the others in a recovery, however many members they have. The record of that is on one
     * machine only, but every operator can see the raised revision.
     */
    private boolean isRecovered(Side side, List<Side> all) {
        return side.hasQuorum()
                && all.stream()
                        .filter(other -> !other.equals(side))
                        .allMatch(other -> evidence.site().history().outsiders().containsAll(other.names())
                                || side.revision() - other.revision() > RAISED);
    }

    private Stream<Identity> answering() {
        return evidence.client().identities();
    }

    /** The members that a recovery has excluded, and that answer again. */
    public Side old() {
        return new Side(answering().filter(this::isOld).toList());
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
        List<String> foreign = old().members().isEmpty()
                ? all().stream().skip(1).flatMap(side -> side.names().stream()).toList()
                : old().names();
        if (foreign.contains(member.name())) {
            return MemberCondition.FOREIGN;
        }
        return answering()
                .filter(kept -> kept.member().equals(member.name()))
                .map(kept -> kept.leader() == 0 ? MemberCondition.NO_LEADER : MemberCondition.SERVES)
                .findFirst()
                .orElseGet(() -> evidence.conditionOf(member));
    }
}

package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.change.step.member.OwnWrites;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.SeparateRestore;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ClusterSides;
import dev.quorate.diagnosis.evidence.ClusterSides.Side;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import dev.quorate.diagnosis.evidence.EndpointEvidence.Identity;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detectors for members that belong to different clusters. */
final class SplitDetectors {
    private SplitDetectors() {}

    /** See {@link SeparateRestore}. The operator wanted the data of a snapshot, so the restore of all members is offered too. */
    static Optional<Problem> restoredSeparately(ClusterEvidence evidence) {
        List<String> restored = new ArrayList<>();
        List<Cause> causes = new ArrayList<>();
        for (MemberEvidence member : evidence.members()) {
            member.management().restored().ifPresent(restore -> {
                restored.add(member.name());
                causes.add(Cause.fact(Cause.Kind.SEPARATE_CLUSTER, member.name(), restore.problem()));
                causes.add(
                        Cause.guess(
                                Cause.Kind.SEPARATE_CLUSTER,
                                member.name(),
                                "a snapshot was restored on this node alone; the other members do not see what its API server writes"));
            });
        }
        if (restored.isEmpty()) {
            return Optional.empty();
        }
        for (Side side : new ClusterSides(evidence).all()) {
            causes.add(separate(side.text()));
            if (restored.containsAll(side.names())) {
                causes.add(separate(saveFirst(evidence, side)));
            }
        }
        return Optional.of(Problem.of(
                ClusterCondition.SPLIT,
                causes,
                repairs -> RepairOptions.of(keepOriginalData(repairs, restored))
                        .or(repairs.rebuild().restoreOther("restores the snapshot FILE on all nodes"))));
    }

    /** Without a majority to copy from, the members need their original directories, which still have their votes. */
    private static List<Advice> keepOriginalData(Repairs repairs, List<String> restored) {
        ClusterEvidence evidence = repairs.evidence();
        long others = evidence.members().stream()
                .filter(member -> !restored.contains(member.name()) && runs(member))
                .count();
        if (others >= Quorum.majorityOf(evidence.members().size())) {
            return repairs.members().rebuildEach(restored);
        }
        return evidence.members().stream()
                .flatMap(member -> member.management().restored().stream()
                        .map(restore -> repairs.step(
                                        Action.REVERT_DATA_DIRECTORY,
                                        List.of(member.name()),
                                        restore.directory().toString(),
                                        restore.original().toString())
                                .losing(Loss.of(Loss.Kind.OWN_WRITES))))
                .toList();
    }

    /**
     * A member has lost its data and begun again as a cluster of one, as the first node of kubeadm does. It has the old IDs and a quorum
     * of its own, and its API server soon raises its revision. So the other members look like the broken ones.
     */
    static Optional<Problem> startedAlone(ClusterEvidence evidence) {
        List<MemberEvidence> joined = evidence.members().stream()
                .filter(member -> !evidence.site().history().outsiders().contains(member.name()))
                .toList();
        List<MemberEvidence> alone =
                joined.stream().filter(member -> member.management().alone()).toList();
        List<MemberEvidence> others =
                joined.stream().filter(member -> !member.management().alone()).toList();
        if (alone.isEmpty()
                || joined.size() < 2
                || evidence.loginRefusal().isPresent()
                || areFailedJoins(evidence, others)) {
            return Optional.empty();
        }
        if (others.isEmpty()
                && evidence.site().history().record().isEmpty()
                && alone.stream().anyMatch(SplitDetectors::hasWrites)) {
            return Optional.of(neverTogether(alone));
        }
        List<Cause> causes = alone.stream()
                .map(member -> Cause.fact(
                        Cause.Kind.STARTED_ALONE,
                        member.name(),
                        evidence.subject().unknown().isPresent()
                                ? "it has started as a separate new cluster, as etcd does without data if initial-cluster has no other member"
                                : "it lost its data, and has started as a separate new cluster"))
                .toList();
        int majority = Quorum.majorityOf(joined.size());
        if (others.stream().filter(SplitDetectors::runs).count() < majority) {
            return withoutMajority(evidence, alone, others, causes);
        }
        // If it answers, that is a split. If other members need a repair too, the cluster is degraded in the usual way.
        boolean onlyFault = alone.stream().allMatch(member -> evidence.conditionOf(member) == MemberCondition.STOPPED)
                && others.stream().allMatch(member -> evidence.conditionOf(member) == MemberCondition.SERVES);
        Repair rebuild = Repair.of(repairs -> repairs.members().rebuildEach(MemberEvidence.names(alone)));
        return onlyFault ? Optional.of(Problem.of(ClusterCondition.DEGRADED, causes, rebuild)) : Optional.empty();
    }

    /** Nothing shows that they were ever one cluster, so none has lost data. Only the operator knows whose writes count. */
    private static Problem neverTogether(List<MemberEvidence> members) {
        List<Cause> causes = members.stream()
                .map(member -> Cause.fact(
                        Cause.Kind.STARTED_ALONE,
                        member.name(),
                        "its data is that of a separate cluster, which has never had another member"))
                .toList();
        List<String> used = MemberEvidence.names(
                members.stream().filter(SplitDetectors::hasWrites).toList());
        return Problem.of(
                ClusterCondition.SPLIT,
                causes,
                repairs ->
                        repairs.rebuild().chooseAmong(used).or(repairs.rebuild().restore()));
    }

    private static boolean hasWrites(MemberEvidence member) {
        return member.data().filter(data -> data.highestRevision() > 1).isPresent();
    }

    /** With another cluster ID or a removed member ID, a member cannot disturb the others, so they may only need to be started. */
    private static Optional<Problem> withoutMajority(
            ClusterEvidence evidence, List<MemberEvidence> alone, List<MemberEvidence> others, List<Cause> causes) {
        boolean harmless = alone.stream()
                        .map(evidence::conditionOf)
                        .allMatch(Set.of(MemberCondition.FOREIGN, MemberCondition.NOT_LISTED)::contains)
                && others.stream()
                                .map(evidence::conditionOf)
                                .filter(MemberCondition::canVote)
                                .count()
                        >= Quorum.majorityOf(alone.size() + others.size());
        if (harmless) {
            return Optional.empty();
        }
        Problem found = fromOtherData(evidence, others, causes);
        boolean split = alone.size() > 1 && new ClusterSides(evidence).all().size() > 1;
        return Optional.of(split ? found.named(ClusterCondition.SPLIT) : found);
    }

    /** A static pod that has lost its data begins alone by itself, so where another system creates the members, it is not enough that the others have none. */
    private static boolean areFailedJoins(ClusterEvidence evidence, List<MemberEvidence> others) {
        List<DataDirectory> data =
                others.stream().flatMap(member -> member.data().stream()).toList();
        boolean neverAdded = evidence.quorum()
                && !others.isEmpty()
                && others.stream().allMatch(member -> evidence.conditionOf(member) == MemberCondition.EMPTY)
                && evidence.site().runs().allows(OwnerTask.CREATE);
        return neverAdded || (!data.isEmpty() && data.stream().allMatch(DataDirectory::hasNeverServed));
    }

    private static boolean runs(MemberEvidence member) {
        return member.state().filter(MemberState::healthy).isPresent()
                || (member.hasProcess() && member.hasUsableData());
    }

    private static Problem fromOtherData(ClusterEvidence evidence, List<MemberEvidence> others, List<Cause> causes) {
        Optional<MemberEvidence> best = evidence.survivorAmong(others);
        // The files of a member that serves are not read, which does not mean that it has no data.
        Optional<MemberEvidence> serving = others.stream()
                .filter(member -> member.findings().isEmpty() && evidence.conditionOf(member) == MemberCondition.SERVES)
                .findFirst();
        if (best.isEmpty() && serving.isPresent() && evidence.quorum()) {
            Repair rebuild = repairs -> RepairOptions.of(
                    repairs.rebuild().continueFrom(serving.get().name()));
            return Problem.of(ClusterCondition.DEGRADED, causes, rebuild).named(ClusterCondition.SPLIT);
        }
        if (best.isEmpty()) {
            Repair restore = repairs ->
                    repairs.rebuild().startHosts().or(repairs.rebuild().restoreOr(repairs.step(Action.LIST_SNAPSHOTS)));
            return Problem.of(ClusterCondition.DEGRADED, causes, restore).named(ClusterCondition.DATA_LOST);
        }
        return Problem.of(
                        ClusterCondition.DEGRADED,
                        causes,
                        repairs -> repairs.rebuild().keep(best.get()))
                .named(ClusterCondition.QUORUM_LOST);
    }

    /**
     * Members that a recovery has excluded run again. However many they are and whatever they have, the recovered cluster is the
     * one to keep, also if it is down at the moment.
     */
    static Optional<Problem> oldCluster(ClusterEvidence evidence) {
        var sides = new ClusterSides(evidence);
        List<String> unfenced = sides.unfenced();
        if (unfenced.isEmpty()) {
            return Optional.empty();
        }
        ClusterRecord record = evidence.site().history().record().orElseThrow();
        String recovered = "recovered at %s: cluster %x: %s"
                .formatted(
                        AdviceText.time(record.since()),
                        record.clusterId(),
                        String.join(", ", new TreeSet<>(record.members().values())));
        Side old = sides.old();
        String excluded = old.names().equals(unfenced)
                ? old.text()
                : String.join(", ", unfenced) + " (running with the old data)";
        List<Cause> causes = List.of(separate(recovered), separate("excluded from that recovery: " + excluded));
        List<String> outsiders =
                unfenced.stream().filter(record.outsiders()::contains).toList();
        return Optional.of(Problem.of(
                ClusterCondition.SPLIT,
                causes,
                repairs -> RepairOptions.of(repairs.step(Action.FENCE, unfenced))
                        .followedBy(
                                sides.recoveredServes()
                                        ? repairs.members().rebuildEach(outsiders)
                                        : List.of(repairs.step(Action.DIAGNOSE_RECOVERED)))));
    }

    static Optional<Problem> separateClusters(ClusterEvidence evidence) {
        List<Side> sides = new ClusterSides(evidence).all();
        if (sides.size() < 2) {
            return Optional.empty();
        }
        List<Side> others = sides.subList(1, sides.size());
        List<Cause> causes = Stream.concat(
                        sides.stream().map(Side::text), others.stream().map(side -> saveFirst(evidence, side)))
                .map(SplitDetectors::separate)
                .toList();
        return Optional.of(Problem.of(ClusterCondition.SPLIT, causes, repairs -> keepOneSide(repairs, sides)));
    }

    /**
     * Other members have the data of a larger cluster than the one that answers, and could form its quorum or have its writes. Only the
     * operator knows which history counts.
     */
    static Optional<Problem> outnumbered(ClusterEvidence evidence, ClusterState state) {
        Map<Long, List<MemberEvidence>> clusters = evidence.members(MemberCondition.FOREIGN::equals).stream()
                .filter(member -> !evidence.isRetired(member)
                        && member.data()
                                .filter(data -> !data.hasNeverServed()
                                        && data.voters() > state.members().size())
                                .isPresent())
                .collect(Collectors.groupingBy(
                        member -> member.data().orElseThrow().clusterId()));
        return clusters.values().stream()
                .filter(side -> side.size()
                                >= Quorum.majorityOf(
                                        side.getFirst().data().orElseThrow().voters())
                        || side.stream()
                                .anyMatch(member ->
                                        OwnWrites.outranks(member.data().orElseThrow(), state)))
                .findFirst()
                .map(side -> Problem.of(
                        ClusterCondition.SPLIT,
                        List.of(separate("%s %s the data of a larger cluster than the one that responds"
                                .formatted(
                                        String.join(", ", MemberEvidence.names(side)),
                                        side.size() == 1 ? "has" : "have"))),
                        repairs -> chooseHistory(repairs, side)));
    }

    /** Members that run and require a login may be serving. */
    private static RepairOptions chooseHistory(Repairs repairs, List<MemberEvidence> larger) {
        MemberEvidence best = Collections.min(
                larger, Comparator.comparing(member -> member.data().orElseThrow(), DataDirectory.BEST_FIRST));
        boolean locked = best.hasProcess()
                && best.data()
                        .flatMap(DataDirectory::database)
                        .filter(database -> database.cluster().authentication())
                        .isPresent();
        if (locked && !repairs.evidence().target().hasUser()) {
            return RepairOptions.of(repairs.logIn("asks the members that require a login"));
        }
        return RepairOptions.of(repairs.rebuild().continueFrom(best.name()).onlyIf(Precondition.Kind.RESET_BY_MISTAKE))
                .or(larger.stream()
                        .map(member -> repairs.members()
                                .rebuildAhead(member.name())
                                .onlyIf(Precondition.Kind.RESET_ON_PURPOSE))
                        .toList());
    }

    /** The side that is usually kept may have started empty. If that is known, the data of the other side comes first. */
    private static RepairOptions keepOneSide(Repairs repairs, List<Side> sides) {
        List<Advice> rebuilds = new ArrayList<>(repairs.members()
                .rebuildEach(sides.stream()
                        .skip(1)
                        .flatMap(side -> side.names().stream())
                        .toList()));
        Identity fullest =
                Collections.max(sides, Comparator.comparingLong(Side::revision)).fullest();
        if (sides.getFirst().fullest().hasDefaultMembership()
                && repairs.evidence().hosts()) {
            return RepairOptions.of(repairs.rebuild().continueFrom(fullest.member()));
        }
        List<Side> rivals = new ClusterSides(repairs.evidence()).rivals();
        if (!rivals.isEmpty()) {
            return repairs.rebuild()
                    .chooseAmong(
                            rivals.stream().map(side -> side.fullest().member()).toList());
        }
        long kept = sides.getFirst().revision();
        boolean keptIsEmpty = kept == 1 && fullest.revision() > 1;
        // A member is rebuilt through a quorum, so the ladder first gives one to the side that is kept.
        boolean waits = !sides.getFirst().hasQuorum()
                && repairs.evidence().hosts()
                && repairs.evidence().lacksQuorum();
        RepairOptions keep = waits ? repairs.next() : RepairOptions.of(rebuilds);
        if (!keptIsEmpty && !RevisionRecord.isFarLess(kept, fullest.revision())) {
            return keep;
        }
        Advice fromFullest = repairs.rebuild().continueFrom(fullest.member());
        if (!keptIsEmpty
                && repairs.evidence()
                        .past()
                        .highest()
                        .filter(earlier -> RevisionRecord.isFarLess(kept, earlier.revision()))
                        .isEmpty()) {
            return keep.or(fromFullest);
        }
        rebuilds.set(0, repairs.rebuild().ifHostsGone(rebuilds.getFirst()));
        return RepairOptions.of(fromFullest).or(rebuilds);
    }

    /** Writes that clients sent to the wrong side are easier to compare and copy from a snapshot than from a data directory. */
    private static String saveFirst(ClusterEvidence evidence, Side side) {
        EndpointEvidence at = evidence.client().endpoints().stream()
                .filter(endpoint -> endpoint.cluster().equals(Optional.of(side.fullest())))
                .findFirst()
                .orElseThrow();
        int position = new ClusterSides(evidence)
                        .all().stream()
                                .skip(1)
                                .filter(other -> other.fullest().clusterId()
                                        == side.fullest().clusterId())
                                .toList()
                                .indexOf(side)
                + 1;
        return ("before you follow the advice below, save the data that only %s may have: snapshot save"
                                + " stray-%x%s.db --endpoints %s")
                        .formatted(
                                String.join(", ", side.names()),
                                side.fullest().clusterId(),
                                position > 1 ? "-" + position : "",
                                at.endpoint().text())
                + (evidence.subject().unknown().isPresent() ? "" : " --context " + evidence.cluster());
    }

    /** Each restore derives the cluster ID from its flags. No member has had a leader since, so they have only what their snapshots had. */
    static Optional<Problem> restoredWithOtherIds(ClusterEvidence evidence) {
        List<MemberEvidence> members = evidence.members();
        boolean restored = members.stream()
                .allMatch(member -> member.data()
                        .filter(data -> data.startable() && data.lastTerm() <= 1 && data.revision() > 1)
                        .isPresent());
        if (!restored
                || members.size() < 2
                || evidence.clusterId().isPresent()
                || evidence.site().recovery().isPresent()) {
            return Optional.empty();
        }
        String best = Collections.max(
                        members,
                        Comparator.comparingLong(
                                member -> member.data().orElseThrow().revision()))
                .name();
        return Optional.of(Problem.of(
                ClusterCondition.QUORUM_LOST,
                List.of(
                        separate(
                                "the members have restored data with different cluster IDs; each restore needs the same --initial-cluster and --initial-cluster-token")),
                repairs -> RepairOptions.of(repairs.rebuild().continueFrom(best))));
    }

    /** An endpoint answers for another cluster, but it is not known which side should be kept. */
    static Optional<Problem> foreignEndpoints(ClusterEvidence evidence) {
        boolean split = evidence.records().retired()
                || evidence.state().flatMap(ClusterState::split).isPresent();
        return Problem.when(
                split && new ClusterSides(evidence).all().size() < 2,
                ClusterCondition.SPLIT,
                repairs -> RepairOptions.of(
                        evidence.records().retired() ? repairs.members().checkHosts() : repairs.step(Action.DIAGNOSE)));
    }

    private static Cause separate(String text) {
        return Cause.fact(Cause.Kind.SEPARATE_CLUSTER, text);
    }
}

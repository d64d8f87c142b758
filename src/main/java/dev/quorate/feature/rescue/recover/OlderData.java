package dev.quorate.feature.rescue.recover;

import dev.quorate.change.journal.RevisionRecord;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.RevisionGap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a cluster that serves older data than it had. If a majority of the members lose their data and are started again, as
 * systemd does by itself, they create an empty cluster with the same ID and the same members. It looks healthy, and a member
 * that still has the data looks like the broken one.
 */
record OlderData(ClusterEvidence evidence, ClusterState state, MemberAdvice members) {

    /** A member with writes that the majority lacks. */
    private record Holder(String name, long revision) {}

    /** The revision of the leader; empty if it does not answer, as it may have writes that the others are yet to apply. */
    private static Optional<Long> served(ClusterState state) {
        return state.leader()
                .flatMap(MemberState::status)
                .map(status -> status.header().revision());
    }

    static boolean hasFallen(Optional<ClusterState> state, RevisionRecord earlier) {
        return state.flatMap(OlderData::served).filter(earlier::isLostAt).isPresent();
    }

    Optional<Assessment> assess() {
        Optional<Long> majority =
                gap().affectsHalf() ? Optional.of(Collections.max(gap().behind().values())) : served(state);
        return majority.flatMap(revision -> holder(revision)
                .map(holder -> held(revision, holder))
                .or(() -> evidence.fallenFrom().filter(_ -> !gap().exists()).map(earlier -> gone(revision, earlier))));
    }

    private RevisionGap gap() {
        return evidence.serving().hashes().gap();
    }

    private Optional<Holder> holder(long majority) {
        return evidence.members().stream()
                .flatMap(member ->
                        revisionOf(member, majority).map(revision -> new Holder(member.name(), revision)).stream())
                .filter(holder -> holder.revision() > majority)
                .max(Comparator.comparingLong(Holder::revision));
    }

    /**
     * Empty if a higher revision would prove nothing: other clusters have their own, and a member may have caught up since the
     * leader was asked.
     */
    private Optional<Long> revisionOf(MemberEvidence member, long majority) {
        MemberCondition condition = evidence.conditionOf(member);
        if (condition == MemberCondition.SERVES) {
            return member.state()
                    .flatMap(MemberState::status)
                    .map(status -> status.header().revision())
                    .filter(_ -> gap().affectsHalf());
        }
        boolean idle = condition == MemberCondition.STOPPED || condition == MemberCondition.NO_LEADER;
        return member.data()
                .filter(DataDirectory::startable)
                .map(DataDirectory::revision)
                .filter(revision ->
                        evidence.fallenFrom().isPresent() || (idle && RevisionRecord.isFarLess(majority, revision)));
    }

    private Assessment held(long majority, Holder holder) {
        List<Advice> sides =
                List.of(new RebuildAdvice(evidence).continueFrom(holder.name()), members.rebuild(holder.name()));
        boolean startedEmpty =
                evidence.fallenFrom().isPresent() || RevisionRecord.isFarLess(majority, holder.revision());
        List<Advice> advice = new ArrayList<>();
        restoreAbove(holder.revision()).ifPresent(advice::add);
        advice.addAll(startedEmpty ? sides : sides.reversed());
        return assessment(
                "%s has revision %d, the majority only %d".formatted(holder.name(), holder.revision(), majority),
                advice);
    }

    private Optional<Advice> restoreAbove(long revision) {
        return evidence.snapshot()
                .filter(last -> last.revision() > revision)
                .flatMap(_ -> new RebuildAdvice(evidence).restore());
    }

    private Assessment gone(long revision, RevisionRecord earlier) {
        List<Advice> advice = new ArrayList<>();
        advice.add(restoreAbove(revision)
                .orElse(new Advice(
                        "snapshot list" + evidence.context(),
                        "find a snapshot from before the loss, here or on the hosts, then run recover restore FILE")));
        // New writes may have raised its revision above that of a snapshot whose data it lacks.
        new RebuildAdvice(evidence)
                .restore()
                .filter(_ -> restoreAbove(revision).isEmpty())
                .ifPresent(advice::add);
        advice.add(new Advice("", "if the cluster was rebuilt on purpose, delete " + earlier.file()));
        return assessment(
                "its revision is %d, but was %d at %s"
                        .formatted(revision, earlier.revision(), RebuildAdvice.time(earlier.time())),
                advice);
    }

    private Assessment assessment(String reason, List<Advice> advice) {
        List<String> reasons = Stream.concat(Stream.of(reason), Assessor.reasons(evidence).stream())
                .toList();
        List<MemberEvidence> unseen = evidence.members(MemberCondition.HOST_SILENT::equals);
        Stream<Advice> first = unseen.isEmpty() ? Stream.empty() : Stream.of(RebuildAdvice.startFirst(unseen));
        return new Assessment(
                evidence,
                ClusterCondition.OLDER_DATA,
                reasons,
                Stream.concat(first, advice.stream()).toList());
    }
}

package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.RebuildAdvice;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.HashVerdict;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.RevisionGap;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Detectors for a cluster that serves wrong data. */
final class DataDetectors {
    private DataDetectors() {}

    /** A member with writes that the majority lacks. */
    private record Holder(String name, long revision) {}

    /**
     * The cluster serves older data than it had. If a majority of the members lose their data and are started again, as systemd does
     * by itself, they create an empty cluster with the same ID and the same members. It looks healthy, and a member that still has the
     * data looks like the broken one.
     */
    static Optional<Problem> olderData(ClusterEvidence evidence, ClusterState state) {
        RevisionGap gap = evidence.client().serving().hashes().gap();
        Optional<Long> served =
                gap.affectsHalf() ? Optional.of(Collections.max(gap.behind().values())) : state.leaderRevision();
        if (served.isEmpty()) {
            return Optional.empty();
        }
        long majority = served.get();
        Optional<Holder> holder = evidence.members().stream()
                .flatMap(member ->
                        revisionOf(evidence, member, majority)
                                .map(revision -> new Holder(member.name(), revision))
                                .stream())
                .filter(each -> each.revision() > majority)
                .max(Comparator.comparingLong(Holder::revision));
        if (holder.isPresent()) {
            return Optional.of(held(majority, holder.get()));
        }
        return gap.exists()
                ? Optional.empty()
                : evidence.fallenFrom()
                        .map(earlier -> gone(majority, earlier))
                        .or(() -> replacedData(evidence, state)
                                .filter(found -> found.condition().equals(Optional.of(ClusterCondition.OLDER_DATA))));
    }

    /**
     * Empty if a higher revision would prove nothing: other clusters have their own, and a member may have caught up since the
     * leader was asked.
     */
    private static Optional<Long> revisionOf(ClusterEvidence evidence, MemberEvidence member, long majority) {
        MemberCondition condition = evidence.conditionOf(member);
        boolean halfLacksWrites = evidence.client().serving().hashes().gap().affectsHalf();
        if (condition == MemberCondition.SERVES) {
            return halfLacksWrites
                    ? member.state()
                            .flatMap(MemberState::status)
                            .map(status -> status.header().revision())
                    : Optional.empty();
        }
        boolean idle = condition == MemberCondition.STOPPED || condition == MemberCondition.NO_LEADER;
        return member.data()
                .filter(data -> data.startable() || data.part().isPresent())
                .map(data -> data.startable() ? data.revision() : data.highestRevision())
                .filter(revision -> halfLacksWrites
                        || evidence.fallenFrom().isPresent()
                        || (idle && RevisionRecord.isFarLess(majority, revision)));
    }

    private static Problem held(long majority, Holder holder) {
        String text = "%s is at revision %d, but the majority is only at revision %d"
                .formatted(holder.name(), holder.revision(), majority);
        return Problem.of(
                ClusterCondition.OLDER_DATA,
                List.of(new Cause(Cause.Kind.MEMBER_AHEAD, holder.name(), true, text)),
                repairs -> chooseData(repairs, majority, holder));
    }

    private static RepairOptions chooseData(Repairs repairs, long majority, Holder holder) {
        RebuildAdvice rebuild = repairs.rebuild();
        Advice keep = rebuild.continueFrom(holder.name());
        Advice giveUp = rebuild.ifHostsGone(repairs.members().rebuildAhead(holder.name()));
        boolean startedEmpty =
                repairs.evidence().fallenFrom().isPresent() || RevisionRecord.isFarLess(majority, holder.revision());
        return rebuild.startHosts()
                .or(hasSnapshotAbove(repairs.evidence(), holder.revision()) ? rebuild.restore() : RepairOptions.NONE)
                .or(
                        startedEmpty
                                ? RepairOptions.of(keep).or(giveUp)
                                : RepairOptions.of(repairs.step(Action.COMPARE_DATA, List.of(holder.name())))
                                        .or(giveUp)
                                        .or(keep));
    }

    private static boolean hasSnapshotAbove(ClusterEvidence evidence, long revision) {
        return evidence.past()
                .snapshot()
                .filter(last -> last.revision() > revision)
                .isPresent();
    }

    /** The snapshot is offered even if its revision is lower, because new writes may have raised that of the cluster. */
    private static Problem gone(long revision, RevisionRecord earlier) {
        String text = "the cluster is at revision %d, but it had reached revision %d at %s"
                .formatted(revision, earlier.revision(), AdviceText.time(earlier.time()));
        return Problem.of(
                ClusterCondition.OLDER_DATA,
                List.of(Cause.fact(Cause.Kind.REVISION_FELL, text)),
                repairs -> repairs.rebuild()
                        .startHosts()
                        .or(repairs.rebuild().fromReleasedVolume())
                        .or(
                                hasSnapshotAbove(repairs.evidence(), revision)
                                        ? RepairOptions.NONE
                                        : RepairOptions.of(repairs.step(Action.LIST_SNAPSHOTS)))
                        .or(repairs.rebuild().restore())
                        .or(forget(repairs, earlier)));
    }

    private static Advice forget(Repairs repairs, RevisionRecord earlier) {
        return repairs.step(Action.FORGET_REVISION, earlier.file().toString())
                .losing(Loss.of(Loss.Kind.LATER_WRITES))
                .onlyIf(Precondition.Kind.RESET_ON_PURPOSE);
    }

    /** New writes have raised the revision, but the cluster does not have the history that is on record. Our own recoveries explain that. */
    static Optional<Problem> replacedData(ClusterEvidence evidence, ClusterState state) {
        if (evidence.site().recovery().isPresent()
                || evidence.records().recoveryOpen()
                || evidence.fallenFrom().isPresent()) {
            return Optional.empty();
        }
        return evidence.past()
                .highest()
                .flatMap(earlier -> sign(earlier, evidence.hasDisksAgain()).map(sign -> {
                    String text = "the cluster had reached revision %d at %s, and %s"
                            .formatted(earlier.revision(), AdviceText.time(earlier.time()), sign);
                    List<Cause> causes = List.of(Cause.fact(Cause.Kind.DATA_REPLACED, text));
                    return original(evidence, earlier)
                            .map(member -> Problem.of(
                                    ClusterCondition.OLDER_DATA,
                                    causes,
                                    repairs -> RepairOptions.of(repairs.rebuild()
                                                    .continueFrom(member)
                                                    .onlyIf(Precondition.Kind.RESET_BY_MISTAKE))
                                            .or(repairs.members()
                                                    .rebuild(member)
                                                    .onlyIf(Precondition.Kind.RESET_ON_PURPOSE))))
                            .orElseGet(() -> Problem.of(
                                    ClusterCondition.REPLACED_DATA,
                                    causes,
                                    repairs -> RepairOptions.of(repairs.step(Action.LIST_SNAPSHOTS))
                                            .or(forget(repairs, earlier))));
                }));
    }

    /** A member that may have the only copy of the recorded data. It looks like the broken one once the others have passed its revision. */
    private static Optional<String> original(ClusterEvidence evidence, RevisionRecord earlier) {
        return evidence.survivorAmong(evidence.members(MemberCondition.FOREIGN::equals))
                .filter(member -> evidence.fallenFrom().isEmpty()
                        && member.data().orElseThrow().highestRevision() >= earlier.revision())
                .map(MemberEvidence::name);
    }

    private static Optional<String> sign(RevisionRecord earlier, boolean hasDisksAgain) {
        return switch (earlier.broken()) {
            case NONE -> Optional.empty();
            case FELL ->
                Optional.of(
                        "was later seen at a lower revision; Quorate cannot determine whether that data has come back since, or new writes have raised the revision");
            case HIDDEN ->
                hasDisksAgain
                        ? Optional.empty()
                        : Optional.of("was later seen running without its disk, which has not been seen mounted since");
            case OTHER_ID -> Optional.of("has another cluster ID now, as after a restore or a start without data");
            case LOWER_TERM -> Optional.of("has a lower raft term now, as after a restore or a start without data");
        };
    }

    /** The hashes count more than the alarm: a corrupt leader raises it for the members that differ from itself. */
    static Optional<Problem> corrupt(ClusterEvidence evidence, ClusterState state) {
        MemberHashes hashes = evidence.client().serving().hashes();
        if (hashes.verdict() instanceof HashVerdict.Different different) {
            List<String> outvoted = state.members().stream()
                    .filter(member -> member.endpoint()
                            .filter(different.outvoted()::contains)
                            .isPresent())
                    .map(MemberState::name)
                    .toList();
            return Optional.of(Problem.of(
                    ClusterCondition.CORRUPT,
                    List.of(Cause.fact(Cause.Kind.DATA_DIFFERS, hashes.text(state.members()))),
                    Repair.of(repairs -> outvoted.isEmpty()
                            ? withoutSuspect(repairs, state)
                            : repairs.members().rebuildOutvoted(outvoted))));
        }
        if (!state.raised(Alarm.Type.CORRUPT)) {
            return Optional.empty();
        }
        List<String> alarmed = alarmed(state, hashes);
        return Optional.of(Problem.of(
                ClusterCondition.CORRUPT,
                List.of(Cause.fact(Cause.Kind.ALARM, "the CORRUPT alarm is active")),
                Repair.of(repairs -> alarmed.isEmpty()
                        ? withoutSuspect(repairs, state)
                        : repairs.members().rebuildEach(alarmed))));
    }

    /** Only those that are down, or that cannot be compared with a majority that agrees. */
    private static List<String> alarmed(ClusterState state, MemberHashes hashes) {
        boolean majority = hashes.hashes().size() >= state.votes().needed();
        return state.members().stream()
                .filter(member -> !member.healthy()
                        || (majority
                                && member.endpoint()
                                        .filter(hashes.hashes()::containsKey)
                                        .isEmpty()))
                .filter(member -> state.alarmsOf(member).stream().anyMatch(alarm -> alarm.type() == Alarm.Type.CORRUPT))
                .map(MemberState::name)
                .toList();
    }

    /** The running members with which etcd's check at the start has failed, if the other members are a majority without them. */
    private static List<String> outvotedAtStart(List<MemberEvidence> stopped, ClusterState state) {
        List<MemberState> running = state.members().stream()
                .filter(member -> member.votes() && member.healthy())
                .toList();
        for (MemberEvidence refused : stopped) {
            List<String> differing = running.stream()
                    .filter(member -> member.member().peerUrls().stream()
                            .anyMatch(url -> LogReason.namesAsDiffering(refused.lastError(), url)))
                    .map(MemberState::name)
                    .toList();
            if (!differing.isEmpty()
                    && running.size() - differing.size() + 1 >= state.votes().needed()) {
                return differing;
            }
        }
        return List.of();
    }

    /** A member that is down is repaired first, as its hash may decide. */
    private static List<Advice> withoutSuspect(Repairs repairs, ClusterState state) {
        ClusterEvidence evidence = repairs.evidence();
        List<MemberEvidence> stopped = evidence.members(MemberCondition.STOPPED::equals);
        List<String> inTheWay = outvotedAtStart(stopped, state);
        if (!inTheWay.isEmpty()) {
            return List.of(repairs.step(
                    Action.STOP_COPY,
                    inTheWay,
                    "Its data differs from that of the majority, and %s cannot start while it runs. Clients must wait until that start. "
                            .formatted(String.join(", ", MemberEvidence.names(stopped)))));
        }
        if (!stopped.isEmpty()) {
            return List.of(repairs.members().start(stopped.getFirst()), repairs.step(Action.DIAGNOSE));
        }
        MemberHashes hashes = evidence.client().serving().hashes();
        boolean same = hashes.verdict() instanceof HashVerdict.Same
                && hashes.hashes().size() == state.members().size();
        return List.of(repairs.step(same ? Action.DISARM_ALARM : Action.COMPARE_HASHES));
    }
}

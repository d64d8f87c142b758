package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Automation;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Cause.Kind;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.rules.Assessment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Orders the causes of a diagnosis for a person, who may read only the first. JSON keeps the order of the diagnosis. */
record CauseLines(Assessment assessment) {

    /** These often follow from a fault, or have nothing to do with it. */
    private static final Set<Kind> CIRCUMSTANTIAL = Set.of(
            Kind.NO_ANSWER,
            Kind.LOG_ENTRY,
            Kind.PROCESS_EXIT,
            Kind.SETTING,
            Kind.WARNING,
            Kind.ACTIVITY,
            Kind.START_UNCHECKED);

    private static final Set<Kind> BOTTLENECKS = Set.of(Kind.SLOW_DISK, Kind.CLIENT_LOAD, Kind.CPU_LIMIT);
    private static final Set<ClusterCondition> TIMING_OUT =
            Set.of(ClusterCondition.OVERLOADED, ClusterCondition.WRITES_SLOW, ClusterCondition.WRITES_HANG);

    /** The most telling comes first. */
    private enum Rank {
        /** Why requests time out. */
        BOTTLENECK,
        MAIN,
        /** What was found on a member that does not serve. */
        FINDING,
        /** What such a member has reported. */
        REPORT,
        /** Only that it does not serve. */
        SYMPTOM,
        OTHER,
        BACKGROUND
    }

    /** The lines that precede the advice. */
    List<String> first() {
        return Cause.merged(foreground().toList());
    }

    /** The same without the log entries that explain nothing, if a command is all that the repair needs. */
    List<String> essential() {
        List<Advice> steps = assessment.diagnosis().steps();
        boolean understood = !steps.isEmpty()
                && steps.stream().allMatch(step -> Automation.of(step).runs());
        return Cause.merged(foreground()
                .filter(cause -> !understood || !isHarmlessEntry(cause))
                .toList());
    }

    private boolean isHarmlessEntry(Cause cause) {
        if (assessment.condition() == ClusterCondition.NO_SPACE
                && absent().findAny().isEmpty()) {
            return cause.kind() == Kind.LOG_ENTRY; // the refused writes
        }
        return cause.kind() == Kind.LOG_ENTRY
                && !assessment.mainCauses().contains(cause)
                && absent().anyMatch(member -> member.name().equals(cause.member())
                        && Set.of(MemberCondition.STOPPED, MemberCondition.EMPTY)
                                .contains(assessment.conditionOf(member))
                        && member.lastError().isEmpty());
    }

    private Stream<Cause> foreground() {
        return Stream.of(Rank.values()).filter(rank -> rank != Rank.BACKGROUND).flatMap(this::causes);
    }

    /** The lines that the advice does not depend on. */
    List<String> background() {
        return Cause.merged(causes(Rank.BACKGROUND).toList());
    }

    /** The part of the background that says what could not be checked. */
    List<String> unchecked() {
        return Cause.merged(causes(Rank.BACKGROUND)
                .filter(cause -> cause.kind() == Kind.START_UNCHECKED)
                .toList());
    }

    private Stream<Cause> causes(Rank rank) {
        Stream<Cause> stated = assessment.diagnosis().causes().stream().filter(cause -> rank(cause) == rank);
        return Stream.concat(
                stated,
                absent().flatMap(member ->
                        state(member, rank).map(text -> Cause.fact(Kind.NOT_RUNNING, member.name(), text)).stream()));
    }

    private Rank rank(Cause cause) {
        if (TIMING_OUT.contains(assessment.condition()) && BOTTLENECKS.contains(cause.kind())) {
            return Rank.BOTTLENECK;
        }
        boolean general = cause.kind() == Kind.SNAPSHOT
                || cause.kind() == Kind.HIDDEN_MEMBERS
                || (cause.member().isEmpty() && isUnformed());
        if (assessment.mainCauses().contains(cause)) {
            return general ? Rank.OTHER : Rank.MAIN;
        }
        if (cause.kind() == Kind.LOG_ENTRY && hasStoppedWithoutError(cause.member())) {
            return Rank.OTHER;
        }
        boolean circumstantial = CIRCUMSTANTIAL.contains(cause.kind());
        if (absent().anyMatch(member -> member.name().equals(cause.member()))
                && cause.kind() != Kind.LEARNER
                && cause.kind() != Kind.WARNING) {
            return circumstantial || !cause.observed() ? Rank.REPORT : Rank.FINDING;
        }
        boolean mayBeReferredTo = assessment.diagnosis().steps().stream().anyMatch(Advice::isManual);
        return circumstantial && !mayBeReferredTo && absent().findAny().isPresent() ? Rank.BACKGROUND : Rank.OTHER;
    }

    /** The errors in its log were then not fatal, and may be unrelated. */
    private boolean hasStoppedWithoutError(String name) {
        return absent().anyMatch(member -> member.name().equals(name)
                && assessment.conditionOf(member) == MemberCondition.STOPPED
                && member.lastError().isEmpty());
    }

    /** What only the table would say about {@code member}, if that has this rank. */
    private Optional<String> state(MemberEvidence member, Rank rank) {
        if (rank == Rank.FINDING) {
            return finding(member);
        }
        boolean explained = finding(member).isPresent()
                || assessment.diagnosis().causes().stream()
                        .anyMatch(cause -> cause.member().equals(member.name())
                                && rank(cause).compareTo(Rank.FINDING) <= 0);
        return rank == Rank.SYMPTOM && !explained ? symptom(member) : Optional.empty();
    }

    private Optional<String> finding(MemberEvidence member) {
        if (member.is(State.PAUSED)) {
            return Optional.of(
                    "its process is suspended, but its ports are open, so clients that connect to it can hang");
        }
        return assessment.conditionOf(member) == MemberCondition.EMPTY
                        && !isUnformed()
                        && !member.management().foreign()
                ? Optional.of("no data was found in its data directory")
                : Optional.empty();
    }

    private Optional<String> symptom(MemberEvidence member) {
        return switch (assessment.conditionOf(member)) {
            case STOPPED -> Optional.of("etcd is not running");
            case RUNS ->
                Optional.of("etcd is running, but is not responding")
                        .filter(_ -> assessment.diagnosis().condition() != ClusterCondition.LOCKED_OUT);
            case SILENT, UNSEEN -> Optional.of("it is not responding to this machine");
            case NO_LEADER -> Optional.of("it has no leader");
            case FOREIGN -> Optional.of("it has the data of another cluster").filter(_ -> !isOnlyNewClusterServing());
            case NOT_LISTED -> Optional.of("it is not in the member list");
            case SERVES, REFUSES, EMPTY, DAMAGED, UNREADABLE, NOT_INSPECTED, HOST_SILENT -> Optional.empty();
        };
    }

    /** The data of the others is then foreign only to members that have begun again alone. */
    private boolean isOnlyNewClusterServing() {
        List<String> serving = assessment.evidence().names(MemberCondition.SERVES);
        List<String> alone = assessment.diagnosis().causes().stream()
                .filter(cause -> cause.kind() == Kind.STARTED_ALONE)
                .map(Cause::member)
                .toList();
        return !serving.isEmpty() && alone.containsAll(serving);
    }

    /** In a cluster that has never run, a lack of data explains nothing. */
    private boolean isUnformed() {
        return Set.of(ClusterCondition.NEVER_FORMED, ClusterCondition.NOT_CREATED, ClusterCondition.MISCONFIGURED)
                .contains(assessment.condition());
    }

    /** The members that do not serve. If others are down and the quorum is lost, those that run are only waiting for them. */
    private Stream<MemberEvidence> absent() {
        if (assessment.evidence().subject().ended().isPresent()) {
            return Stream.empty();
        }
        Set<MemberCondition> running = Set.of(MemberCondition.NO_LEADER, MemberCondition.RUNS);
        List<MemberEvidence> all = assessment.evidence().members().stream()
                .filter(member -> assessment.conditionOf(member) != MemberCondition.SERVES)
                .toList();
        List<MemberEvidence> down = all.stream()
                .filter(member -> !running.contains(assessment.conditionOf(member)))
                .toList();
        return (down.isEmpty() || assessment.evidence().quorum() ? all : down).stream();
    }
}

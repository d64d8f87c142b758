package dev.quorate.diagnosis.detect;

import dev.quorate.base.time.DurationText;
import dev.quorate.change.recovery.RecoveryPhase;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ClusterSides;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.RebuildAdvice;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.HashVerdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The detector for an unfinished recovery. Continuing it is the main advice only where that cannot cost writes that the operator has
 * not given up already: the cluster may have served since.
 */
record RecoveryDetectors(ClusterEvidence evidence, UnfinishedRecovery recovery) {

    /** An older recovery that has changed no data was probably given up, and the members may be down for another reason. */
    private static final Duration RECENT = Duration.ofHours(1);

    private static final Loss REPLACES = Loss.of(Loss.Kind.REPLACED_DATA);

    /** The step that continues the recovery. */
    private interface Continuation extends Function<Repairs, Advice> {}

    /** When to continue, compared with the repair that the rest of the ladder has. */
    private enum Turn {
        INSTEAD,
        FIRST,
        OPTIONAL,
        LATER
    }

    private record Rung(Turn turn, List<Cause> causes, Repair repair) {

        Problem problem() {
            return switch (turn) {
                case INSTEAD -> Problem.of(ClusterCondition.RECOVERING, causes, repair);
                case FIRST -> Problem.of(ClusterCondition.RECOVERING, causes, repair.preferred());
                case OPTIONAL -> Problem.of(causes, repairs -> repairs.next().orElse(repair.plan(repairs)));
                case LATER -> Problem.of(causes, repair);
            };
        }
    }

    static Optional<Problem> unfinished(ClusterEvidence evidence) {
        return find(evidence, turn -> turn != Turn.LATER);
    }

    static Optional<Problem> toFinish(ClusterEvidence evidence) {
        return find(evidence, Turn.LATER::equals);
    }

    private static Optional<Problem> find(ClusterEvidence evidence, Predicate<Turn> due) {
        return evidence.site()
                .recovery()
                .map(recovery -> new RecoveryDetectors(evidence, recovery).rung())
                .filter(rung -> due.test(rung.turn()))
                .map(rung -> rung.problem().rated(Severity.WARNING));
    }

    private Rung rung() {
        if (recovery.holder().isPresent()) {
            Cause running = Cause.fact(
                    Cause.Kind.RECOVERY_OPEN,
                    "a recovery is running now: " + recovery.holder().get());
            return new Rung(Turn.INSTEAD, List.of(running), Repair.of(Action.WAIT, List.of()));
        }
        if (!recovery.phaseKnown()) {
            return problem(
                    Turn.LATER,
                    orAbort("the members are serving, so their volumes were not read to see how far it got")
                            + ", which keeps the data that they serve",
                    Repair.NONE);
        }
        if (recovery.lack().isPresent()) {
            return ofOtherMachine(recovery.lack().get());
        }
        return switch (recovery.phase()) {
            case PREPARING -> preparing();
            case REPLACING -> works() ? obsolete() : replacing();
            case STARTING -> starting();
            case JOINING -> joining();
            case VERIFIED ->
                continued(
                        Turn.LATER,
                        "the new cluster was complete",
                        resume("deletes the temporary files of the recovery"));
            case IN_PLACE -> inPlace();
            case OBSOLETE_WHILE_REPLACING -> serves() ? obsolete() : beginAgain();
            case OBSOLETE -> obsolete();
        };
    }

    /** Whether the cluster works as it is, whatever the record of the recovery says. */
    private boolean works() {
        return evidence.allServe()
                && canBeVerified()
                && new ClusterSides(evidence).all().size() < 2;
    }

    private boolean canBeVerified() {
        boolean faulty = evidence.state()
                .filter(ClusterState::quorum)
                .filter(state -> state.writesHang()
                        || !state.alarms().isEmpty()
                        || evidence.client().serving().hashes().verdict() instanceof HashVerdict.Different
                        || !evidence.members(Set.of(MemberCondition.DAMAGED, MemberCondition.NO_LEADER)::contains)
                                .isEmpty())
                .isPresent();
        boolean full = !evidence.quorum() && evidence.members().stream().anyMatch(MemberEvidence::diskFull);
        return !faulty && !full && evidence.allExpired().isEmpty();
    }

    /** An abort cancels nothing if all members have their new data, or if the data can be taken from the survivor again. */
    private Rung ofOtherMachine(UnfinishedRecovery.Lack lack) {
        RecoveryPhase phase = recovery.phase();
        Continuation abort = repairs -> repairs.step(Action.ABORT_RECOVERY);
        if (phase != RecoveryPhase.PREPARING && phase != RecoveryPhase.REPLACING) {
            return continued(
                    Turn.FIRST,
                    "the new cluster has its data, and keeps it if the recovery is aborted; this machine does not have the source of that data",
                    abort);
        }
        boolean halfDone = phase == RecoveryPhase.REPLACING && !serves();
        String state = phase == RecoveryPhase.REPLACING
                ? "only some members have their new data"
                : "no data has been replaced yet";
        if (lack == UnfinishedRecovery.Lack.SURVIVING_DATA) {
            return continued(
                    halfDone ? Turn.INSTEAD : Turn.FIRST,
                    state
                            + "; the surviving data was saved on another machine, so continue there, or abort the recovery and begin again",
                    abort);
        }
        String howToContinue =
                state + "; to continue the recovery, run that command with your own copy of the snapshot";
        if (!halfDone) {
            return problem(Turn.OPTIONAL, orAbort(howToContinue), Repair.NONE);
        }
        return problem(
                Turn.INSTEAD,
                howToContinue,
                repairs -> RepairOptions.of(repairs.rebuild()
                                .restoreOther(
                                        "continues the recovery with a copy of its snapshot, or restarts it with another one")
                                .losing(REPLACES))
                        .or(abort.apply(repairs).onlyIf(Precondition.Kind.RECOVERY_UNWANTED)));
    }

    private Rung preparing() {
        String state = "no data has been replaced yet";
        return evidence.tooFewRun() && recovery.age().compareTo(RECENT) < 0
                ? continued(Turn.FIRST, state, this::replaceData)
                : continued(Turn.OPTIONAL, orAbort(state), this::replaceDataIfWanted);
    }

    /** The usual repairs wait while nothing serves: they would start members of two clusters, or use the old data. */
    private Rung replacing() {
        String state = "only some members have their new data";
        if (serves()) {
            return continued(Turn.OPTIONAL, state, this::replaceDataIfWanted);
        }
        return problem(Turn.INSTEAD, state, repairs -> {
            if (recovery.silent().isEmpty()) {
                return RepairOptions.of(replaceData(repairs))
                        .or(repairs.step(Action.ABORT_RECOVERY).onlyIf(Precondition.Kind.RECOVERY_UNWANTED));
            }
            Advice without = repairs.step(
                    Action.CONTINUE_RECOVERY,
                    recovery.line(),
                    "restarts the recovery from the beginning",
                    RebuildAdvice.without(recovery.silent()));
            return startHosts(repairs).or(repairs.ifLost(without.losing(REPLACES), recovery.silent()));
        });
    }

    private Rung starting() {
        String state = "all members have their new data";
        String effect = "starts and verifies the new cluster";
        return canBeVerified()
                ? continued(Turn.FIRST, state, resume(effect))
                : continued(Turn.LATER, state, resume("after that repair: " + effect));
    }

    private Rung joining() {
        String state = "the new cluster has started, but not all members have joined it";
        return serves() && recovery.silent().isEmpty()
                ? continued(Turn.FIRST, state, resume("lets the other members join; no data is replaced a second time"))
                : continued(Turn.LATER, orAbort(state), resume("after that repair: completes the recovery"));
    }

    private Rung inPlace() {
        return works()
                ? continued(
                        Turn.OPTIONAL,
                        orAbort("all members are available"),
                        completeInPlace("completes the recovery, if it had already reduced the cluster to one member"))
                : continued(
                        Turn.FIRST,
                        "some members may not have rejoined yet",
                        completeInPlace(
                                "continues the recovery; the other members copy the data of the surviving member"));
    }

    private Continuation completeInPlace(String effect) {
        return repairs -> repairs.step(Action.COMPLETE_IN_PLACE, recovery.line(), effect);
    }

    private boolean serves() {
        return evidence.quorum() || evidence.loginRefusal().isPresent();
    }

    private Rung beginAgain() {
        return problem(
                Turn.INSTEAD,
                "only some members have their new data, and the recovery cannot be continued, because it is too old or its snapshot or the members have changed",
                repairs -> RepairOptions.of(repairs.rebuild()
                                .restoreOther("restarts the recovery with the same snapshot or another one")
                                .losing(REPLACES))
                        .or(repairs.rebuild().restore()));
    }

    private Rung obsolete() {
        return problem(
                Turn.OPTIONAL,
                "the recovery cannot be continued, because it is too old or its snapshot, the members or their data have changed; to abort it, run "
                        + abortCommand(),
                Repair.NONE);
    }

    /** What the command would do is not known while a host does not answer, so it is not preferred then. */
    private Rung continued(Turn kind, String state, Continuation step) {
        if (recovery.silent().isEmpty()) {
            return problem(kind, state, repairs -> RepairOptions.of(step.apply(repairs)));
        }
        return problem(kind == Turn.FIRST ? Turn.OPTIONAL : kind, state, this::startHosts);
    }

    private Continuation resume(String effect) {
        return repairs -> repairs.step(Action.CONTINUE_RECOVERY, recovery.line(), effect);
    }

    private Advice replaceData(Repairs repairs) {
        return resume("continues the recovery").apply(repairs).losing(REPLACES);
    }

    private Advice replaceDataIfWanted(Repairs repairs) {
        return replaceData(repairs).onlyIf(Precondition.Kind.RECOVERY_WANTED);
    }

    private RepairOptions startHosts(Repairs repairs) {
        return RepairOptions.of(
                repairs.machines().bringBack(recovery.silent(), "; the recovery can continue only when they respond"));
    }

    private String orAbort(String state) {
        return state + "; to abort the recovery, run " + abortCommand();
    }

    private String abortCommand() {
        return evidence.target().advise(Action.ABORT_RECOVERY, List.of()).command();
    }

    private Rung problem(Turn kind, String state, Repair repair) {
        String interrupted =
                "interrupted: %s, started %s ago".formatted(recovery.line(), DurationText.rough(recovery.age()));
        List<Cause> causes =
                List.of(Cause.fact(Cause.Kind.RECOVERY_OPEN, interrupted), Cause.fact(Cause.Kind.RECOVERY_OPEN, state));
        return new Rung(kind, causes, repair);
    }
}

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
import dev.quorate.diagnosis.repair.RebuildAdvice;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.finding.Severity;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The detector for an unfinished recovery. Continuing it is the main advice only where that cannot cost writes that the operator has
 * not given up already: the cluster may have served since. Where that depends on other problems, it finds one problem for each case.
 */
record RecoveryDetectors(ClusterEvidence evidence, UnfinishedRecovery recovery) {

    /** An older recovery that has changed no data was probably given up, and the members may be down for another reason. */
    private static final Duration RECENT = Duration.ofHours(1);

    private static final Loss REPLACES = Loss.of(Loss.Kind.REPLACED_DATA);

    /** The step that continues the recovery. */
    private interface Continuation extends Function<Repairs, Advice> {}

    static Stream<Problem> unfinished(ClusterEvidence evidence) {
        return evidence.site().recovery().stream()
                .flatMap(recovery -> new RecoveryDetectors(evidence, recovery).problems());
    }

    private Stream<Problem> problems() {
        if (recovery.holder().isPresent()) {
            Cause running = Cause.fact(
                    Cause.Kind.RECOVERY_OPEN,
                    "a recovery is running now: " + recovery.holder().get());
            return Stream.of(
                    Problem.of(ProblemKind.RECOVERY_HALF_DONE, List.of(running), Repair.of(Action.WAIT, List.of())));
        }
        if (!recovery.phaseKnown()) {
            return Stream.of(problem(
                    ProblemKind.RECOVERY_TO_FINISH,
                    orAbort("the members are serving, so their volumes were not read to see how far it got")
                            + ", which keeps the data that they serve",
                    Repair.NONE));
        }
        if (recovery.lack().isPresent()) {
            return Stream.of(ofOtherMachine(recovery.lack().get()));
        }
        return switch (recovery.phase()) {
            case PREPARING -> Stream.of(preparing());
            case REPLACING -> Stream.of(obsolete(ProblemKind.RECOVERY_OUTLIVED), replacing());
            case STARTING -> starting();
            case JOINING -> Stream.of(joining());
            case VERIFIED ->
                Stream.of(continued(
                        ProblemKind.RECOVERY_TO_FINISH,
                        "the new cluster was complete",
                        resume("deletes the temporary files of the recovery")));
            case IN_PLACE -> inPlace();
            case OBSOLETE_WHILE_REPLACING ->
                Stream.of(serves() ? obsolete(ProblemKind.RECOVERY_OPTIONAL) : beginAgain());
            case OBSOLETE -> Stream.of(obsolete(ProblemKind.RECOVERY_OPTIONAL));
        };
    }

    /** An abort cancels nothing if all members have their new data, or if the data can be taken from the survivor again. */
    private Problem ofOtherMachine(UnfinishedRecovery.Lack lack) {
        RecoveryPhase phase = recovery.phase();
        Continuation abort = repairs -> repairs.step(Action.ABORT_RECOVERY);
        if (phase != RecoveryPhase.PREPARING && phase != RecoveryPhase.REPLACING) {
            return continued(
                    ProblemKind.RECOVERY_TO_CONTINUE,
                    "the new cluster has its data, and keeps it if the recovery is aborted; this machine does not have the source of that data",
                    abort);
        }
        boolean halfDone = phase == RecoveryPhase.REPLACING && !serves();
        String state = phase == RecoveryPhase.REPLACING
                ? "only some members have their new data"
                : "no data has been replaced yet";
        if (lack == UnfinishedRecovery.Lack.SURVIVING_DATA) {
            return continued(
                    halfDone ? ProblemKind.RECOVERY_HALF_DONE : ProblemKind.RECOVERY_TO_CONTINUE,
                    state
                            + "; the surviving data was saved on another machine, so continue there, or abort the recovery and begin again",
                    abort);
        }
        String howToContinue =
                state + "; to continue the recovery, run that command with your own copy of the snapshot";
        if (!halfDone) {
            return problem(ProblemKind.RECOVERY_OPTIONAL, orAbort(howToContinue), Repair.NONE);
        }
        return problem(
                ProblemKind.RECOVERY_HALF_DONE,
                howToContinue,
                repairs -> RepairOptions.of(repairs.rebuild()
                                .restoreOther(
                                        "continues the recovery with a copy of its snapshot, or restarts it with another one")
                                .losing(REPLACES))
                        .or(abort.apply(repairs).onlyIf(Precondition.Kind.RECOVERY_UNWANTED)));
    }

    private Problem preparing() {
        String state = "no data has been replaced yet";
        return evidence.tooFewRun() && recovery.age().compareTo(RECENT) < 0
                ? continued(ProblemKind.RECOVERY_TO_CONTINUE, state, this::replaceData)
                : continued(ProblemKind.RECOVERY_OPTIONAL, orAbort(state), this::replaceDataIfWanted);
    }

    /** The usual repairs wait while nothing serves: they would start members of two clusters, or use the old data. */
    private Problem replacing() {
        String state = "only some members have their new data";
        if (serves()) {
            return continued(ProblemKind.RECOVERY_OPTIONAL, state, this::replaceDataIfWanted);
        }
        return problem(ProblemKind.RECOVERY_HALF_DONE, state, repairs -> {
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

    private Stream<Problem> starting() {
        String state = "all members have their new data";
        String effect = "starts and verifies the new cluster";
        return Stream.of(
                continued(ProblemKind.RECOVERY_TO_CONTINUE, state, resume(effect)),
                continued(ProblemKind.RECOVERY_AFTER_REPAIR, state, resume("after that repair: " + effect)));
    }

    private Problem joining() {
        String state = "the new cluster has started, but not all members have joined it";
        return serves() && recovery.silent().isEmpty()
                ? continued(
                        ProblemKind.RECOVERY_TO_CONTINUE,
                        state,
                        resume("lets the other members join; no data is replaced a second time"))
                : continued(
                        ProblemKind.RECOVERY_TO_FINISH,
                        orAbort(state),
                        resume("after that repair: completes the recovery"));
    }

    private Stream<Problem> inPlace() {
        return Stream.of(
                continued(
                        ProblemKind.RECOVERY_OUTLIVED,
                        orAbort("all members are available"),
                        repairs -> repairs.step(
                                Action.COMPLETE_IN_PLACE,
                                recovery.line(),
                                "completes the recovery, if it had already reduced the cluster to one member")),
                continued(
                        ProblemKind.RECOVERY_TO_CONTINUE,
                        "some members may not have rejoined yet",
                        repairs -> repairs.step(
                                Action.COMPLETE_IN_PLACE,
                                recovery.line(),
                                "continues the recovery; the other members copy the data of the surviving member")));
    }

    private boolean serves() {
        return evidence.quorum() || evidence.loginRefusal().isPresent();
    }

    private Problem beginAgain() {
        return problem(
                ProblemKind.RECOVERY_HALF_DONE,
                "only some members have their new data, and the recovery cannot be continued, because it is too old or its snapshot or the members have changed",
                repairs -> RepairOptions.of(repairs.rebuild()
                                .restoreOther("restarts the recovery with the same snapshot or another one")
                                .losing(REPLACES))
                        .or(repairs.rebuild().restore()));
    }

    private Problem obsolete(ProblemKind kind) {
        return problem(
                kind,
                "the recovery cannot be continued, because it is too old or its snapshot, the members or their data have changed; to abort it, run "
                        + abortCommand(),
                Repair.NONE);
    }

    /** What the command would do is not known while a host does not answer, so it is not preferred then. */
    private Problem continued(ProblemKind kind, String state, Continuation step) {
        if (recovery.silent().isEmpty()) {
            return problem(kind, state, repairs -> RepairOptions.of(step.apply(repairs)));
        }
        return problem(
                kind.role() == ProblemRole.PREFERRED ? ProblemKind.RECOVERY_OPTIONAL : kind, state, this::startHosts);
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

    private Problem problem(ProblemKind kind, String state, Repair repair) {
        String interrupted =
                "interrupted: %s, started %s ago".formatted(recovery.line(), DurationText.rough(recovery.age()));
        List<Cause> causes =
                List.of(Cause.fact(Cause.Kind.RECOVERY_OPEN, interrupted), Cause.fact(Cause.Kind.RECOVERY_OPEN, state));
        return Problem.of(kind, causes, repair).rated(Severity.WARNING);
    }
}

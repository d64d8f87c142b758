package dev.quorate.feature.rescue.recover;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Automation;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.home.UnattendedRepair;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.FailedRepair;
import dev.quorate.diagnosis.repair.MemberAdvice;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.feature.rescue.recover.RepairView.Result;
import dev.quorate.feature.rescue.recover.RepairView.Run;
import dev.quorate.kernel.command.InnerCommands;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One run of {@code recover --repair}: it takes the first step of the advice, diagnoses again, and repeats that. It only runs the commands
 * that the diagnosis prints, so their guards look at the cluster themselves. No command runs twice.
 */
final class RepairLoop {

    /** Far more than any repair needs. It ends a run whose advice has other arguments each time. */
    private static final int MAX_STEPS = 30;

    private final Invocation invocation;
    private final InnerCommands commands;
    private final RepairTarget target;
    private final RepairScreen screen;
    private final List<Run> runs = new ArrayList<>();
    private final List<Advice> tried = new ArrayList<>();

    /** Those about members hold for the whole run, the others until the next change. */
    private final Map<Precondition, Boolean> answers = new HashMap<>();

    private Assessment latest;

    /** That of the last command, until it has been reported. */
    private Optional<OperatorException> failure = Optional.empty();

    private RepairLoop(Invocation invocation, InnerCommands commands, RepairTarget target) throws Exception {
        this.invocation = invocation;
        this.commands = commands;
        this.target = target;
        this.screen = new RepairScreen(invocation, commands);
        this.latest = target.diagnose();
    }

    /** @throws OperatorException unless the cluster is healthy in the end, or a dry run has shown its step */
    static void run(Invocation invocation, InnerCommands commands, RepairTarget target) throws Exception {
        try (var _ = new UnattendedRepair(invocation.assumeYes())) {
            repairAndReport(invocation, commands, target);
        }
    }

    private static void repairAndReport(Invocation invocation, InnerCommands commands, RepairTarget target)
            throws Exception {
        var loop = new RepairLoop(invocation, commands, target);
        RepairEnd end = RepairEnd.INTERRUPTED;
        try {
            end = loop.repair();
        } finally {
            loop.report(end);
        }
        if (loop.failure.isPresent()) {
            throw loop.failure.get();
        }
        if (end != RepairEnd.HEALTHY && end != RepairEnd.DRY_RUN) {
            throw notHealthy(invocation, loop.latest, end.hint());
        }
    }

    static OperatorException notHealthy(Invocation invocation, Assessment assessment, Hint hint) {
        Refusal kind = invocation.showsReport() ? Refusal.DIAGNOSED : Refusal.NONE;
        return new OperatorException(
                new Failure(assessment.evidence().cluster() + " is not healthy", hint, ExitCode.ERROR, kind));
    }

    private RepairEnd repair() throws Exception {
        for (int steps = 0; !latest.diagnosis().healthy() || offer().isPresent(); steps++) {
            Optional<RepairEnd> end = steps < MAX_STEPS ? advance() : Optional.of(RepairEnd.NO_PROGRESS);
            if (end.isPresent()) {
                return failure.map(last -> last.stoppedByOperator() ? RepairEnd.DECLINED : RepairEnd.FAILED)
                        .orElse(end.get());
            }
        }
        // A command can fail on something that the diagnosis does not see, such as a client that it has locked out.
        return failure.isPresent() ? RepairEnd.FAILED : RepairEnd.HEALTHY;
    }

    /** Takes one step. Returns empty if there is a new diagnosis to go on with. */
    private Optional<RepairEnd> advance() throws Exception {
        Optional<Advice> offer = offer();
        return offer.isPresent() ? takeOffer(offer.get()) : followAdvice();
    }

    /** The next precaution for a cluster that is healthy. Only a person is offered one, and only once. */
    private Optional<Advice> offer() {
        if (!invocation.interactive() || invocation.dryRun() || failure.isPresent()) {
            return Optional.empty();
        }
        return latest.diagnosis().offers().stream()
                .filter(step -> Automation.of(step).runs() && !wasTried(step))
                .findFirst();
    }

    /** A no is not a failure. It may have come halfway through the plan, so the cluster is checked again. */
    private Optional<RepairEnd> takeOffer(Advice step) throws Exception {
        Optional<RepairEnd> end = take(step);
        if (end.isEmpty() || failure.filter(last -> !last.declined()).isPresent()) {
            return end;
        }
        tried.add(step);
        failure = Optional.empty();
        return diagnose();
    }

    private Optional<RepairEnd> followAdvice() throws Exception {
        var next = new NextStep(latest.diagnosis().options());
        if (next.choose(_ -> true).filter(first -> wasTried(first.step())).isPresent()) {
            return Optional.of(RepairEnd.NO_PROGRESS);
        }
        Optional<NextStep.Candidate> chosen = next.choose(this::isConfirmed);
        if (chosen.isEmpty()) {
            return Optional.of(next.exists() && !isAttended() ? RepairEnd.NEEDS_CONFIRMATION : RepairEnd.MANUAL);
        }
        Advice step = chosen.get().step();
        return switch (chosen.get().automation()) {
            case MANUAL -> Optional.of(RepairEnd.MANUAL);
            case RECORDED -> Optional.of(RepairEnd.RECORDED);
            case ATTENDED -> isAttended() ? take(step) : Optional.of(RepairEnd.NEEDS_CONFIRMATION);
            case LOGIN -> invocation.interactive() && !invocation.dryRun() ? take(step) : Optional.of(RepairEnd.MANUAL);
            case UNATTENDED, DIAGNOSIS -> take(step);
        };
    }

    private boolean wasTried(Advice step) {
        return tried.stream().anyMatch(step::repeats);
    }

    /** A dry run shows what a person would be asked, unless it is that of {@code --yes}. */
    private boolean isAttended() {
        return invocation.interactive() || (invocation.dryRun() && !invocation.assumeYes());
    }

    private boolean isConfirmed(Precondition precondition) {
        return isAttended() && answers.computeIfAbsent(precondition, this::ask);
    }

    private boolean ask(Precondition precondition) {
        screen.beforeQuestion(latest, precondition);
        if (invocation.dryRun()) {
            invocation.note("dry run: would ask whether " + AdviceText.statement(precondition));
            return true;
        }
        List<String> members =
                precondition.members().stream().map(this::nameOrAddress).toList();
        return Confirmation.isYes(
                invocation.readLine(AdviceText.question(precondition.kind(), members) + " (yes/no) "));
    }

    /** A member that has never started has no name, and the advice has only its ID or a made-up name. */
    private String nameOrAddress(String name) {
        Optional<NodeSpec> bare = latest.evidence()
                .site()
                .runs()
                .cluster()
                .flatMap(cluster -> cluster.member(name))
                .filter(_ -> latest.evidence().having(HostFact.Kind.RESET).contains(name));
        if (bare.isPresent()) {
            return "%s on %s".formatted(name, bare.get().address());
        }
        return latest.evidence().state().stream()
                .flatMap(state -> state.members().stream())
                .map(MemberState::member)
                .filter(member -> member.hexId().equals(name))
                .flatMap(member -> member.peerUrls().stream())
                .findFirst()
                .map(url -> "the member at " + url)
                .orElse(name);
    }

    private Optional<RepairEnd> take(Advice step) throws Exception {
        if (wasTried(step)) {
            return Optional.of(RepairEnd.NO_PROGRESS);
        }
        reportFailure();
        if (step.afterAdoption().isPresent()) {
            return adoptFor(step);
        }
        tried.add(step);
        if (Automation.of(step) == Automation.LOGIN) {
            screen.diagnosis(latest);
        } else if (Automation.of(step) != Automation.DIAGNOSIS) {
            return change(step);
        }
        invocation.note("checking further: " + step.command());
        target.diagnoseWith(step.command());
        return diagnose();
    }

    private Optional<RepairEnd> adoptFor(Advice step) throws Exception {
        if (runs.stream()
                .anyMatch(run -> run.step().afterAdoption().isPresent()
                        && run.step().target().isOutdated() == step.target().isOutdated())) {
            return Optional.of(RepairEnd.NO_PROGRESS);
        }
        List<Advice> adopted = new ArrayList<>();
        attempt(step, () -> {
            if (step.target().isOutdated()) {
                confirm(step);
                commands.run(step.command());
                return;
            }
            if (!isAttended()) {
                confirm(step); // no file is written for a repair that nobody can confirm
            }
            target.adopt(step).ifPresent(adopted::add);
        });
        if (failure.isPresent()) {
            return Optional.of(RepairEnd.FAILED);
        }
        if (invocation.dryRun()) {
            invocation.note("dry run: would then run '%s'; its plan can be shown only after the adoption"
                    .formatted(new AdviceText(step).ownCommand()));
            return Optional.of(RepairEnd.DRY_RUN);
        }
        return !adopted.isEmpty() && needsNoDryRun(step) ? take(adopted.getFirst()) : diagnose();
    }

    /** Before the adoption, no dry run could show what else the step would do. A person sees that in its plan, unless that is likely to be refused. */
    private boolean needsNoDryRun(Advice step) {
        return Automation.of(step) != Automation.DIAGNOSIS
                && !latest.evidence().client().serving().hashes().allRefused()
                && latest.evidence().having(HostFact.Kind.RESET).isEmpty()
                && (invocation.interactive()
                        || step.action() == Action.REPLACE_MEMBER
                        || step.arguments().contains(MemberAdvice.START_ONLY));
    }

    private Optional<RepairEnd> change(Advice step) throws Exception {
        String before = FailedRepair.fingerprint(latest.evidence());
        attempt(step, () -> {
            if (!hasPlan(step) && !screen.asksByItself(step)) {
                confirm(step); // it has no plan, and may not ask by itself
            }
            commands.run(step.command());
        });
        if (invocation.dryRun()) {
            return Optional.of(RepairEnd.DRY_RUN);
        }
        if (failure.filter(RepairLoop::wasStopped).isPresent()) {
            return Optional.of(RepairEnd.DECLINED);
        }
        answers.keySet().removeIf(precondition -> precondition.members().isEmpty());
        screen.changed();
        Optional<RepairEnd> end = diagnose();
        // A start can succeed for some members and report an error about another, which the next step repairs.
        boolean stuck = failure.isPresent() && before.equals(FailedRepair.fingerprint(latest.evidence()));
        return stuck ? Optional.of(RepairEnd.FAILED) : end;
    }

    private boolean hasPlan(Advice step) {
        return commands.declaration(step.command()).flags().contains(PlanHash.APPROVE);
    }

    private static boolean wasStopped(OperatorException failure) {
        return failure.stoppedByOperator()
                || Set.of(Refusal.NOT_ASKED, Refusal.NOT_CONFIRMED, Refusal.PAUSED)
                        .contains(failure.failure().refusal());
    }

    private void confirm(Advice step) {
        new Confirmation(invocation).of(new Risk.Disruption(new AdviceText(step).outcome()), "the step was not run");
    }

    private void attempt(Advice step, Runnable command) {
        screen.diagnosis(latest);
        Result result = Result.INTERRUPTED;
        try {
            screen.step(runs.size() + 1, step, hasPlan(step));
            command.run();
            result = Result.DONE;
        } catch (OperatorException e) {
            failure = Optional.of(e);
            result = e.stoppedByOperator() ? Result.DECLINED : Result.FAILED;
        } finally {
            if (!invocation.dryRun()) {
                runs.add(new Run(step, result));
            }
        }
    }

    private Optional<RepairEnd> diagnose() throws Exception {
        latest = target.diagnose();
        return Optional.empty();
    }

    private void reportFailure() {
        failure.ifPresent(last -> invocation.note(
                "warning: the last step failed: " + last.failure().what()));
        failure = Optional.empty();
    }

    /** The steps of the option that the operator's answers lead to. */
    private List<Advice> remaining() {
        Diagnosis diagnosis = latest.diagnosis();
        if (diagnosis.healthy()) {
            return diagnosis.steps();
        }
        List<Option> options = diagnosis.options().all();
        return options.stream()
                .filter(option -> option.first().conditional()
                        && option.first().preconditions().stream().allMatch(each -> answers.getOrDefault(each, false)))
                .findFirst()
                .or(() -> options.stream().findFirst())
                .map(Option::steps)
                .orElse(List.of());
    }

    private void report(RepairEnd end) {
        if (end == RepairEnd.INTERRUPTED) {
            reportFailure();
        }
        screen.end(new RepairView(new AssessmentView(latest), runs, remaining(), end));
    }
}

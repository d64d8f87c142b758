package dev.quorate.diagnosis.vet;

import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.diagnosis.plan.Substitutes;
import dev.quorate.diagnosis.repair.RancherAdvice;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.model.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Withdraws what the runtime of the members or their owner refuses. An alternative ends before such a step. In the first option, the
 * owner's own procedure takes its place.
 */
public record RuntimeCheck(Repairs repairs) {

    public RepairOptions of(RepairOptions options) {
        Optional<ClusterSpec> cluster = repairs.evidence().site().runs().cluster();
        if (cluster.isEmpty()) {
            return options;
        }
        UsableHints hints = UsableHints.of(cluster.get());
        Predicate<Advice> refused = step -> refusal(step, hints).isPresent();
        RepairOptions justified = RancherAdvice.of(repairs)
                .map(own -> own.insteadOf(options))
                .orElse(options)
                .map(option -> option.until(this::givesUpTooMuch))
                .mapSteps(step -> step.isManual() ? step.withArguments(hints::in) : step);
        if (justified.all().isEmpty()) {
            return justified;
        }
        Option first = justified.all().getFirst();
        List<Advice> procedure = first.steps().stream()
                .flatMap(step -> refusal(step, hints).map(text -> Substitutes.ofOwner(step, text)).stream())
                .limit(1)
                .toList();
        return RepairOptions.of(first.until(refused).then(procedure).steps())
                .or(justified.alternatives().map(option -> option.until(refused)));
    }

    private boolean givesUpTooMuch(Advice step) {
        MachineAdvice machines = repairs.machines();
        return !step.assumes(machines.lost()).stream().allMatch(machines::mayBeLost);
    }

    /** Says that the command of {@code step} is refused, and what to do instead. */
    private static Optional<String> refusal(Advice step, UsableHints hints) {
        return hints.refusals(List.of(new AdviceText(step).ownCommand())).stream()
                .findFirst();
    }
}

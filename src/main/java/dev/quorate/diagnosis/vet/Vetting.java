package dev.quorate.diagnosis.vet;

import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import java.util.ArrayList;
import java.util.List;

/** Passes the planned options through every check that can withdraw advice. */
public record Vetting(Planner planner) {

    /** @param causes why advice was withdrawn */
    public record Result(RepairOptions options, List<Cause> causes) {}

    public Result of(RepairOptions planned) {
        Repairs repairs = planner.repairs();
        List<Cause> causes = new ArrayList<>();
        var exclusions = new ExclusionCheck(repairs);
        RepairOptions options = exclusions.fencingFirst(repairs.ordered(withinEvidence(needed(planned))));
        options = new RuntimeCheck(repairs).of(options);
        options = new FailedRepairCheck(planner, causes).of(options);
        options = new DryRunCheck(planner, causes).of(options);
        options = new UpgradeCheck(repairs.evidence()).of(options);
        return new Result(exclusions.withoutStarts(new GoalCheck(planner).of(options)), causes);
    }

    /** The search for a cause ends when an obstacle is known, and no step is advised that another one includes. */
    private RepairOptions needed(RepairOptions options) {
        boolean causeKnown = !planner.problems().obstacles().isEmpty();
        return options.map(option -> new Option(option.steps().stream()
                .filter(step -> !causeKnown || !step.action().seeksCause())
                .filter(step -> option.now().stream().noneMatch(other -> other.includes(step)))
                .toList()));
    }

    /** Most repairs depend on the hosts. If these were not checked, {@code recover} takes their place. */
    private RepairOptions withinEvidence(RepairOptions options) {
        return planner.repairs().evidence().examined()
                        || options.steps().stream()
                                .allMatch(step -> step.action().endpointsSuffice())
                ? options
                : planner.substitutes().diagnosis();
    }
}

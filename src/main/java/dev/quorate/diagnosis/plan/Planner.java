package dev.quorate.diagnosis.plan;

import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.detect.Problem;
import dev.quorate.diagnosis.detect.Problems;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.repair.Repairs;
import java.util.List;

/** Makes one list of options: the obstacles, the repair of the first fault, and what can wait. */
public record Planner(Problems problems, Repairs repairs) {

    public static Planner of(Problems problems, ClusterEvidence evidence) {
        return new Planner(problems, new Repairs(evidence, List.of()));
    }

    public RepairOptions options() {
        RepairOptions options = new Repairs(
                        repairs.evidence(),
                        problems.faults().stream().map(Problem::repair).toList())
                .next()
                .mapSteps(this::withV2Keys);
        for (Problem problem : problems.afterwards()) {
            options = repairs.ordered(
                    options.followedBy(problem.repair().plan(repairs).steps()));
        }
        for (Problem problem : problems.obstacles().reversed()) {
            options = repairs.ordered(
                    options.precededBy(problem.repair().plan(repairs).steps()));
        }
        for (Problem problem : problems.offers()) {
            if (options.next().isEmpty() && repairs.evidence().examined()) {
                options = repairs.ordered(options.orElse(problem.repair().plan(repairs)));
            }
        }
        options = withPrerequisites(options);
        return repairs.ordered(options.or(new ManualProcedures(repairs, problems.condition()).besides(options)));
    }

    public Substitutes substitutes() {
        return new Substitutes(this);
    }

    public RepairOptions withPrerequisites(RepairOptions options) {
        return new Prerequisites(repairs).addTo(options);
    }

    private Advice withV2Keys(Advice step) {
        return step.action().replacesAllData()
                ? step.losing(step.loss().with(repairs.evidence().site().v2()))
                : step;
    }
}

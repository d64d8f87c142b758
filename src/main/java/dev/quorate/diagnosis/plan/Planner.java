package dev.quorate.diagnosis.plan;

import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.detect.Problem;
import dev.quorate.diagnosis.detect.Problems;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.ClusterCondition;

/** Combines the repairs of the problems that are due into one list of options. */
public record Planner(Problems problems, Repairs repairs) {

    public static Planner of(Problems problems, ClusterEvidence evidence) {
        Repair ofQuorum = problems.reported().stream()
                .filter(problem -> problem.role().explainsQuorum())
                .map(Problem::repair)
                .findFirst()
                .orElse(Repair.NONE);
        return new Planner(problems, new Repairs(evidence, ofQuorum));
    }

    public RepairOptions options() {
        RepairOptions options = RepairOptions.NONE;
        for (Problem problem : problems.due()) {
            options = repairs.ordered(add(problem, options));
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

    private RepairOptions add(Problem problem, RepairOptions others) {
        RepairOptions own = problem.repair().plan(repairs).mapSteps(this::withV2Keys);
        return switch (problem.role().timing()) {
            case FAULT, ONLY, FIRST -> own.orElse(others);
            case BEFORE -> others.precededBy(own.steps());
            case AFTER -> others.followedBy(own.steps());
            case ALTERNATIVE -> others.orElse(own);
            case IF_IDLE ->
                others.next().isEmpty()
                                && problems.condition() == ClusterCondition.HEALTHY
                                && repairs.evidence().examined()
                        ? others.orElse(own)
                        : others;
        };
    }
}

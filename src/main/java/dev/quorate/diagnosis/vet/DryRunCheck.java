package dev.quorate.diagnosis.vet;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.plan.Planner;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.kernel.command.DryRunResult.Obstacle;
import dev.quorate.kernel.plan.StepDescription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Withdraws the commands whose dry runs are refused or would change nothing. Only the first step of an option is judged, because
 * the later ones depend on it. The remaining advice says what else its dry run would do.
 *
 * @param causes gets the reason for each withdrawal
 */
public record DryRunCheck(Planner planner, List<Cause> causes) {

    RepairOptions of(RepairOptions options) {
        RepairOptions left = RepairOptions.NONE;
        Map<String, String> refused = new HashMap<>();
        for (Option option : options.all()) {
            List<Advice> usable = usable(option, refused);
            // An alternative that can lose data must not become the first advice.
            boolean unexplained = usable.isEmpty() && left.all().isEmpty();
            left = left.or(unexplained ? List.of(planner.substitutes().withoutEffect(option.first())) : usable);
        }
        return planner.repairs().ordered(left).mapSteps(this::withSideEffects);
    }

    /** The dry runs that say nothing. Their commands are still recommended. */
    public static List<Observation> unchecked(ClusterEvidence evidence) {
        List<Observation> unchecked = new ArrayList<>();
        new TreeMap<>(evidence.records().dryRuns()).forEach((command, result) -> {
            List<Obstacle> obstacles = result.preventing(List.of());
            if (!obstacles.isEmpty() && !isRefusal(obstacles)) {
                String reason = "the dry run of '%s' is incomplete: %s".formatted(command, reasons(obstacles));
                unchecked.add(Observation.unknown(Observation.Subject.ADVICE, "", reason));
            }
        });
        return unchecked;
    }

    /** Whether the dry run of {@code step} has shown that it cannot run, or would change nothing. */
    static boolean isWithdrawn(ClusterEvidence evidence, Advice step) {
        DryRunResult result = evidence.records().dryRuns().get(step.command());
        if (result == null) {
            return false;
        }
        List<Obstacle> obstacles = result.preventing(step.members());
        return obstacles.isEmpty() ? !result.changes() && !mayHaveRestarted(evidence, step) : isRefusal(obstacles);
    }

    /** A member that is restarted automatically can get a process between the diagnosis and the dry run, if only for a moment. */
    private static boolean mayHaveRestarted(ClusterEvidence evidence, Advice step) {
        return step.action() == Action.START_MEMBERS
                && evidence.members(MemberCondition.STOPPED::equals).stream()
                        .flatMap(member -> member.lastExit().stream())
                        .anyMatch(exit -> exit.retrying() || exit.restarts() > 0);
    }

    /** Whether the dry run of {@code step} has found no obstacle at all. */
    static boolean isClear(ClusterEvidence evidence, Advice step) {
        DryRunResult result = evidence.records().dryRuns().get(step.command());
        return result != null && result.changes() && result.obstacles().isEmpty();
    }

    /** Advice says what its plan would do besides. Advice about the whole cluster already describes what happens to each member. */
    private Advice withSideEffects(Advice step) {
        DryRunResult result = planner.repairs().evidence().records().dryRuns().get(step.command());
        if (result == null) {
            return step;
        }
        boolean aboutAll = step.members().isEmpty() && step.action() != Action.START_MEMBERS;
        Map<String, List<String>> members = new LinkedHashMap<>();
        result.sideEffects().stream()
                .filter(effect ->
                        aboutAll ? effect.member().isEmpty() : !step.members().contains(effect.member()))
                .forEach(effect -> members.computeIfAbsent(effect.action(), _ -> new ArrayList<>())
                        .add(effect.member()));
        return step.doingAlso(members.entrySet().stream()
                .map(each -> each.getKey().replace("{}", StepDescription.inSentence(each.getValue())))
                .toList());
    }

    private static boolean isRefusal(List<Obstacle> obstacles) {
        return obstacles.stream().anyMatch(Obstacle::refused);
    }

    /** @param refused the first command that was refused for each reason, which may be as long as the history of a fork */
    private static String refusal(String command, String reason, Map<String, String> refused) {
        String first = refused.computeIfAbsent(reason, _ -> command);
        return first.equals(command)
                ? "'%s' cannot run now: %s".formatted(command, reason)
                : "'%s' cannot run now, for the same reason as '%s'".formatted(command, first);
    }

    private List<Advice> usable(Option option, Map<String, String> refused) {
        ClusterEvidence evidence = planner.repairs().evidence();
        Advice first = option.first();
        if (!isWithdrawn(evidence, first)) {
            return option.steps();
        }
        List<Obstacle> obstacles = Objects.requireNonNull(
                        evidence.records().dryRuns().get(first.command()))
                .preventing(first.members());
        causes.add(Cause.fact(
                Cause.Kind.REPAIR_REFUSED,
                obstacles.isEmpty()
                        ? "'%s' would change nothing".formatted(first.command())
                        : refusal(first.command(), reasons(obstacles), refused)));
        if (!obstacles.isEmpty() && planner.substitutes().mayLogIn()) {
            return List.of(planner.substitutes().logIn(first));
        }
        String remedy = remedies(obstacles);
        if (!remedy.isEmpty()) {
            return List.of(planner.substitutes().enabling(first, remedy));
        }
        List<Advice> rest = new ArrayList<>(option.rest());
        if (rest.isEmpty() || !rest.getFirst().canBeTried()) {
            return List.of();
        }
        rest.set(0, rest.getFirst().onlyIfAlso(first));
        return usable(new Option(rest), refused);
    }

    private static String reasons(List<Obstacle> obstacles) {
        return obstacles.stream()
                .flatMap(each -> each.failure().what().lines())
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static String remedies(List<Obstacle> obstacles) {
        return obstacles.stream()
                .flatMap(each -> each.failure().remedy().stream())
                .distinct()
                .collect(Collectors.joining("; "));
    }
}

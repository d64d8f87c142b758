package dev.quorate.session.health;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.Tree;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a cluster, how serious it is, and what to do. The prompt, {@code status}, {@code doctor} and {@code recover} all
 * show this.
 *
 * <p>Every diagnosis begins with what the endpoints say ({@link #of}). Whoever knows more, from records or from the hosts,
 * makes it more exact with {@link #refinedTo} and {@link #withRisk}. Neither can make it less severe.
 *
 * @param reasons the facts it follows from
 * @param advice the recommended steps in their order, then the alternatives; empty if there is nothing to do
 */
public record Diagnosis(ClusterCondition condition, Severity severity, List<String> reasons, List<Advice> advice) {

    public Diagnosis {
        reasons = List.copyOf(reasons);
        advice = List.copyOf(advice);
    }

    /**
     * What the endpoints alone show. If the repair depends on the hosts, the advice is to run {@code recover}.
     *
     * @param flags that other commands need to reach the same cluster, each with a space before it
     */
    public static Diagnosis of(ProbeResult result, String flags) {
        Diagnosis found = of(conditionOf(result), flags);
        // Room cannot be made before the members that are down have been repaired.
        boolean memberDown = result instanceof ClusterState state
                && state.members().stream().anyMatch(member -> !member.healthy() && !state.hides(member));
        return memberDown ? found.refinedTo(found.condition, List.of(), List.of(closerCheck(flags))) : found;
    }

    /** {@code condition}, with the advice that holds whatever the state of the hosts. */
    public static Diagnosis of(ClusterCondition condition, String flags) {
        return new Diagnosis(condition, condition.severity(), List.of(), advice(condition, flags));
    }

    private static ClusterCondition conditionOf(ProbeResult result) {
        if (result.refusal().isPresent()) {
            return ClusterCondition.LOCKED_OUT;
        }
        if (!(result instanceof ClusterState state)) {
            return ClusterCondition.UNKNOWN;
        }
        if (state.split().isPresent()) {
            return ClusterCondition.SPLIT;
        }
        if (state.quorum()) {
            return withQuorum(state);
        }
        return state.electing() ? ClusterCondition.LEADERLESS : ClusterCondition.NO_QUORUM;
    }

    /** What endangers data comes first, then what stops writes, then what costs votes. */
    private static ClusterCondition withQuorum(ClusterState state) {
        if (state.raised(Alarm.Type.CORRUPT)) {
            return ClusterCondition.CORRUPT;
        }
        if (state.writesHang()) {
            return ClusterCondition.WRITES_HANG;
        }
        if (state.raised(Alarm.Type.NOSPACE)) {
            return ClusterCondition.NO_SPACE;
        }
        if (state.members().stream().anyMatch(member -> member.role() == Role.LEADERLESS)) {
            return ClusterCondition.NETWORK_SPLIT;
        }
        if (state.partlyHidden()) {
            return ClusterCondition.PARTLY_HIDDEN;
        }
        if (!state.members().stream().allMatch(MemberState::healthy)) {
            return ClusterCondition.DEGRADED;
        }
        return state.versions().size() > 1 ? ClusterCondition.MIXED_VERSIONS : ClusterCondition.HEALTHY;
    }

    private static List<Advice> advice(ClusterCondition condition, String flags) {
        if (condition == ClusterCondition.HEALTHY) {
            return List.of();
        }
        if (condition == ClusterCondition.PARTLY_HIDDEN) {
            return List.of(
                    new Advice(
                            "",
                            "wait if a member has just started; else, to check the other members, name endpoints that can be reached from here"));
        }
        return List.of(condition == ClusterCondition.NO_SPACE ? QuotaUse.makeRoom(flags) : closerCheck(flags));
    }

    /** Advice to run {@code recover}. */
    public static Advice closerCheck(String flags) {
        return new Advice("recover" + flags, "finds the cause and names the repair; changes nothing");
    }

    /** This diagnosis as more evidence explains it. Evidence that finds nothing does not undo a fault. */
    public Diagnosis refinedTo(ClusterCondition exact, List<String> exactReasons, List<Advice> exactAdvice) {
        if (exact == ClusterCondition.HEALTHY && !healthy()) {
            return this;
        }
        return new Diagnosis(exact, severity, exactReasons, exactAdvice).atLeast(exact.severity());
    }

    /** Adds something that has not changed the condition yet. Its {@code remedy} is the last of the steps. */
    public Diagnosis withRisk(Severity least, String reason, Advice remedy) {
        List<Advice> steps = steps();
        Stream<Advice> added = steps.stream().anyMatch(step -> step.action().equals(remedy.action()))
                ? Stream.empty()
                : Stream.of(steps.isEmpty() ? remedy : remedy.afterwards());
        List<Advice> all = Stream.of(steps.stream(), added, advice.stream().skip(steps.size()))
                .flatMap(each -> each)
                .toList();
        return new Diagnosis(
                        condition,
                        severity,
                        Stream.concat(reasons.stream(), Stream.of(reason)).toList(),
                        all)
                .atLeast(least);
    }

    public Diagnosis atLeast(Severity least) {
        return least.compareTo(severity) > 0 ? new Diagnosis(condition, least, reasons, advice) : this;
    }

    public boolean healthy() {
        return condition == ClusterCondition.HEALTHY;
    }

    /** The recommended steps, without the alternatives. */
    public List<Advice> steps() {
        return Stream.concat(advice.stream().limit(1), advice.stream().skip(1).takeWhile(Advice::further))
                .toList();
    }

    /** The recommended steps in one line; empty if there is nothing to do. */
    public String next() {
        return steps().stream().map(Advice::action).collect(Collectors.joining(", then "));
    }

    /** For programs: that of a finding, or {@code none}. */
    public String severityWord() {
        return healthy() && severity == Severity.NOTE ? "none" : severity.word();
    }

    /** The same fields in the output of every command. */
    public Tree tree() {
        return Tree.fields()
                .put("condition", condition.word())
                .put("severity", severityWord())
                .put("next", next())
                .build();
    }
}

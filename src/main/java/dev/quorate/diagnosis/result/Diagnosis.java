package dev.quorate.diagnosis.result;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Tree;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The state of a cluster, how serious it is, and what to do. The prompt, {@code status}, {@code doctor} and {@code recover} all
 * show this. {@code dev.quorate.diagnosis.rules.DiagnosisRules} makes it.
 *
 * @param options the recommended steps, then the alternatives; none if there is nothing to do
 * @param unchecked what this diagnosis says nothing about
 * @param conditions all conditions that were found, of which {@code condition} is the most important
 */
public record Diagnosis(
        ClusterCondition condition,
        Severity severity,
        List<Cause> causes,
        RepairOptions options,
        List<Observation> unchecked,
        List<ClusterCondition> conditions) {

    public Diagnosis {
        if (condition == ClusterCondition.HEALTHY && severity == Severity.BLOCKER) {
            throw new IllegalArgumentException("a blocker needs a condition other than healthy");
        }
        causes = List.copyOf(causes);
        unchecked = List.copyOf(unchecked);
        conditions = List.copyOf(conditions);
    }

    /** A diagnosis that consists only of {@code condition}. */
    public static Diagnosis of(ClusterCondition condition) {
        return new Diagnosis(
                condition, condition.severity(), List.of(), RepairOptions.NONE, List.of(), List.of(condition));
    }

    public boolean healthy() {
        return condition == ClusterCondition.HEALTHY;
    }

    /** How its verdict is shown. What is unknown does not get the colour of a healthy cluster. */
    public Emphasis emphasis() {
        return healthy() && severity == Severity.NOTE ? Emphasis.GOOD : severity.emphasis();
    }

    /** The condition in words, as far as the causes and the steps bear it out. */
    public String verdict() {
        if (explainsSilence()) {
            return "the members are running, but none is responding";
        }
        if (healthy() && causes.stream().anyMatch(cause -> cause.kind() == Cause.Kind.TEMPORARY_STORAGE)) {
            return "healthy for now, but data is on temporary storage";
        }
        return condition.text()
                + (healthy() && concernsClients() ? ", but clients may be affected by the following" : "");
    }

    /** The {@link #verdict} as a sentence about {@code cluster}, without its full stop. */
    public String headline(String cluster) {
        if (explainsSilence()) {
            return cluster + " is down: " + verdict();
        }
        return healthy() ? cluster + " is " + verdict() : condition.headline(cluster);
    }

    public boolean concernsClients() {
        return steps().size() > offers().size()
                || advice().stream()
                        .flatMap(step -> step.preconditions().stream())
                        .anyMatch(each -> each.kind() == Precondition.Kind.HTTP_CLIENTS)
                || causes.stream()
                        .map(Cause::kind)
                        .anyMatch(Set.of(Cause.Kind.LOG_ENTRY, Cause.Kind.CLIENT_LOAD)::contains);
    }

    /** Whether the first step removes the reason why no member responds. */
    public boolean explainsSilence() {
        return condition == ClusterCondition.UNANSWERED
                && steps().stream()
                        .limit(1)
                        .anyMatch(step -> step.isManual()
                                && step.action() != Action.READ_LOGS_ON_HOST
                                && step.action() != Action.FIND_CAUSE);
    }

    /** The texts of the causes. */
    public List<String> reasons() {
        return causes.stream().map(Cause::text).toList();
    }

    /** The steps that can be taken now: no alternative, and no step whose precondition nobody has confirmed. */
    public List<Advice> steps() {
        return options.next();
    }

    /** The {@link #steps} that a healthy cluster does not need now, but that prevent its next outage. Only a person decides on them. */
    public List<Advice> offers() {
        return healthy()
                ? steps().stream().filter(step -> step.action().isPrecaution()).toList()
                : List.of();
    }

    /** The steps of all options. */
    public List<Advice> advice() {
        return options.steps();
    }

    /** The {@link #steps} in one line; empty if there are none. */
    public String next() {
        return steps().stream().map(Advice::instruction).collect(Collectors.joining(", then "));
    }

    /** The worst outage among the conditions. It decides the exit status of {@code status}. */
    public Outage outage() {
        return conditions.stream().map(ClusterCondition::outage).reduce(Outage.NONE, Outage::worse);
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
                .put("id", condition.id())
                .put(
                        "not_checked",
                        Tree.array(unchecked.stream().map(Observation::tree).toList()))
                .build();
    }
}

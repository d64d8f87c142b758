package dev.quorate.change.runner;

import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.identity.CheckHostIdentity;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.change.step.host.CheckOtherEtcd;
import dev.quorate.change.step.host.ReachHost;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.Obstacles;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the hosts of a cluster that can be worked on. The plan is made for those; obstacles on the others are reported
 * first.
 *
 * @param members whose hosts are inspected, in the order of the cluster file
 */
record HostSurvey(List<NodeLayout> members, List<Stage> stages, List<StepOutcome> outcomes) {

    private static final String UNREACHABLE =
            "skipped because the host cannot be reached, so nothing is changed there. If it comes back, run 'cluster up'";

    /** After a recovery, that host may have data of the old cluster. */
    private static final String NOT_JOINED =
            "skipped because the host cannot be reached. Its member is not in the cluster, so run 'recover' before you bring that host back";

    HostSurvey {
        members = List.copyOf(members);
        stages = List.copyOf(stages);
        outcomes = List.copyOf(outcomes);
    }

    /**
     * The serving members whose hosts are not created for {@code operation}. It needs a member that does not serve, so it still meets
     * every other change at the lock of that one.
     */
    static Set<NodeSpec> spared(Hosts open, KnownCluster cluster, ClusterOperation operation) {
        Predicate<NodeSpec> serves = member -> open.of(member) instanceof OnDemandHost host && host.hasServingMember();
        List<NodeSpec> members = operation.hosts(cluster.spec());
        Set<NodeSpec> optional = members.stream()
                .filter(operation::succeedsWithout)
                .filter(serves)
                .collect(Collectors.toSet());
        boolean meets = !optional.isEmpty()
                && members.stream().anyMatch(member -> operation.needs(member, cluster) && !serves.test(member));
        return meets ? optional : Set.of();
    }

    static List<NodeLayout> except(Set<NodeSpec> spared, List<NodeLayout> members) {
        return members.stream()
                .filter(layout -> !spared.contains(layout.member()))
                .toList();
    }

    /** Finds out whether the hosts of {@code operation} run commands. */
    static HostSurvey reach(
            PlanRunner runner,
            KnownCluster cluster,
            ClusterOperation operation,
            List<NodeLayout> all,
            PlanListener listener) {
        return new HostSurvey(of(operation.hosts(cluster.spec()), all), List.of(), List.of())
                .with(
                        inspection(runner, operation, listener),
                        layout -> Optional.of(new ReachHost(layout.host())),
                        "connect to hosts");
    }

    /**
     * Adds the operation's own check of the hosts that were reached.
     *
     * @param all the members as they are now
     */
    HostSurvey check(PlanRunner runner, ClusterOperation operation, List<NodeLayout> all, PlanListener listener) {
        Set<String> unreachable = obstacles().targets();
        List<NodeSpec> joining = specs(all.stream().filter(NodeLayout::joins).toList());
        HostSurvey needed = new HostSurvey(of(specs(members), all), stages, outcomes)
                .without(member -> joining.contains(member) && operation.succeedsWithout(member), _ -> NOT_JOINED)
                .without(operation::succeedsWithout, _ -> UNREACHABLE);
        stages.forEach(stage -> new Telling(listener).stageFinished(stage, needed.outcomes(), Duration.ZERO));
        if (operation.recordUse() == RecordUse.FENCE) {
            // One unfit host must not keep the old cluster running. Each step identifies its member by the data.
            return needed;
        }
        Function<Stage, PlanReport> inspect = inspection(runner, operation, listener);
        return needed.with(inspect, CheckHostIdentity::byAddresses, "")
                .without(operation::succeedsWithout, failure -> "skipped because " + failure.what())
                .with(
                        inspect,
                        layout -> layout.runtime().definitions().checkOtherEtcd(layout),
                        "search for another etcd")
                .with(
                        inspect,
                        layout -> layout.runtime()
                                .definitions()
                                .checkDefinition(
                                        layout,
                                        operation.access() == MemberAccess.CONTROLS,
                                        operation.revertsDataDirectory(layout.member())),
                        "")
                .with(inspect, layout -> operation.check(layout, unreachable), "check hosts");
    }

    private static Function<Stage, PlanReport> inspection(
            PlanRunner runner, ClusterOperation operation, PlanListener listener) {
        return stage -> runner.preview(Plan.ofCommand(operation.name(), List.of(stage)), new Telling(listener));
    }

    private static List<NodeLayout> of(List<NodeSpec> wanted, List<NodeLayout> all) {
        return all.stream().filter(layout -> wanted.contains(layout.member())).toList();
    }

    private static List<NodeSpec> specs(List<NodeLayout> layouts) {
        return layouts.stream().map(NodeLayout::member).toList();
    }

    /** Fails if a plan that was shown has obstacles. The hosts of a new cluster may not exist yet. */
    static void requireClear(Invocation invocation, KnownCluster cluster, PlanReport found) {
        boolean unreachable = found.obstacles().outcomes().stream().anyMatch(each -> each.step() instanceof ReachHost);
        if (unreachable && cluster.isNew() && !cluster.clusterDirectory().isAdopted()) {
            invocation.note(
                    "To see what the new cluster would get without contacting its hosts, use 'cluster plan --offline'.");
        }
        found.requireClearAsShown();
    }

    /** Whether the host of {@code member} was inspected. */
    boolean covers(NodeSpec member) {
        return specs(members).contains(member);
    }

    /** Whether the host of {@code member} was inspected and can be worked on. */
    boolean isFit(NodeSpec member) {
        return specs(fit()).contains(member);
    }

    /** Leaves out the hosts that failed and are {@code optional}, with a warning in place of the failure. */
    private HostSurvey without(Predicate<NodeSpec> optional, Function<Failure, String> warning) {
        Set<String> out = members.stream()
                .filter(layout -> optional.test(layout.member()))
                .map(layout -> layout.host().name())
                .filter(obstacles().targets()::contains)
                .collect(Collectors.toSet());
        return new HostSurvey(
                members.stream()
                        .filter(layout -> !out.contains(layout.host().name()))
                        .toList(),
                stages,
                outcomes.stream()
                        .map(outcome -> out.contains(outcome.step().target()) ? skipped(outcome, warning) : outcome)
                        .toList());
    }

    private static StepOutcome skipped(StepOutcome outcome, Function<Failure, String> warning) {
        StepState state = StepState.done(
                "skipped",
                outcome.failure().map(thrown -> warning.apply(thrown.failure())).stream()
                        .toList());
        return new StepOutcome(outcome.step(), state, false, Optional.empty(), outcome.took());
    }

    /**
     * Adds the results of {@code check} for each host that has passed so far.
     *
     * @param title of the stage; empty for the plural of the check's own
     */
    private HostSurvey with(
            Function<Stage, PlanReport> inspect, Function<NodeLayout, Optional<Step>> check, String title) {
        List<Step> checks =
                fit().stream().flatMap(layout -> check.apply(layout).stream()).toList();
        if (checks.isEmpty()) {
            return this;
        }
        Stage stage =
                new Stage(title.isEmpty() ? checks.getFirst().title() + "s" : title, Stage.Order.PARALLEL, checks);
        PlanReport found = inspect.apply(stage);
        List<Stage> allStages = new ArrayList<>(stages);
        allStages.add(stage);
        List<StepOutcome> allOutcomes = new ArrayList<>(outcomes);
        allOutcomes.addAll(found.outcomes());
        return new HostSurvey(members, allStages, allOutcomes);
    }

    /** The reasons why hosts cannot be worked on. */
    Obstacles obstacles() {
        return new Obstacles(outcomes);
    }

    /** The members whose hosts can be worked on. */
    List<NodeLayout> fit() {
        Set<String> out = obstacles().targets();
        return members.stream()
                .filter(layout -> !out.contains(layout.host().name()))
                .toList();
    }

    /** Whether there are hosts, but none can be worked on. One whose etcd belongs to another system, or that is the wrong machine, rules out all. */
    boolean allOut() {
        return (!members.isEmpty() && fit().isEmpty())
                || obstacles().outcomes().stream()
                        .anyMatch(outcome -> outcome.refused()
                                && (outcome.step() instanceof CheckOtherEtcd
                                        || outcome.step() instanceof CheckHostIdentity));
    }

    /** @throws OperatorException if a host that is {@code needed} cannot be worked on, or if none can */
    HostSurvey require(Predicate<NodeSpec> needed) {
        Set<String> out = obstacles().targets();
        boolean missing = members.stream()
                .map(NodeLayout::member)
                .anyMatch(member -> out.contains(member.name()) && needed.test(member));
        if (missing || allOut()) {
            obstacles().failure().ifPresent(failure -> {
                throw failure;
            });
        }
        return this;
    }

    /** Puts the results for the hosts in front of {@code report}. */
    PlanReport before(PlanReport report) {
        List<Stage> planned = new ArrayList<>(stages);
        planned.addAll(report.plan().stages());
        List<StepOutcome> found = new ArrayList<>(outcomes);
        found.addAll(report.outcomes());
        Plan plan = report.plan();
        return new PlanReport(new Plan(plan.name(), plan.goOn(), planned, plan.settled(), plan.part()), found);
    }

    /**
     * Runs a plan and puts the results for the hosts in front of its report. If the plan fails, obstacles on hosts are
     * reported first, as they may be the cause.
     */
    PlanReport before(Supplier<PlanReport> run) {
        try {
            return before(run.get());
        } catch (OperatorException e) {
            throw e.stoppedByOperator() ? e : obstacles().with(e);
        }
    }

    /** Passes on the result for each host and the warnings, but no other events of the inspection. */
    private record Telling(PlanListener listener) implements PlanListener {
        @Override
        public void stepFinished(StepOutcome outcome) {
            if (outcome.failure().isPresent()) {
                listener.targetLeftOut(outcome);
            } else {
                listener.stepFinished(outcome);
            }
        }

        @Override
        public void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {
            List<StepOutcome> warned = outcomes.stream()
                    .filter(outcome -> outcome.before() instanceof StepState.Done done
                            && !done.warnings().isEmpty())
                    .toList();
            if (!warned.isEmpty()) {
                listener.stageFinished(stage, warned, Duration.ZERO);
            }
        }
    }
}

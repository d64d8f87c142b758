package dev.quorate.change.runner;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.change.journal.StepJournal;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.step.member.ReturningStep;
import dev.quorate.change.step.member.TakeOutOfService;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Adds to the failure of an operation which members are down, and how to get them back. The hosts are asked, because a step
 * that failed or was interrupted may or may not have had its effect.
 */
final class DownMembers implements PlanListener {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final KnownCluster cluster;
    private final ClusterOperation operation;
    private final LockKind kind;
    private final ChangedMembers others;
    private final Set<String> refusedStarts = ConcurrentHashMap.newKeySet();
    private volatile boolean changed;
    private List<String> lines = List.of();

    DownMembers(KnownCluster cluster, ClusterOperation operation, LockKind kind) {
        this.cluster = cluster;
        this.operation = operation;
        this.kind = kind;
        this.others = new ChangedMembers(
                cluster.spec().members().stream().map(NodeSpec::name).toList(),
                new StepJournal(cluster.clusterDirectory(), operation.name()));
    }

    @Override
    public void planStarted(Plan plan) {
        others.planStarted(plan);
    }

    @Override
    public void stepInspected(Step step, StepState state) {
        if (step.unwrapped() instanceof ReturningStep && state instanceof StepState.Blocked) {
            refusedStarts.add(step.target());
        }
    }

    @Override
    public void stepApplying(Step step) {
        changed = true;
        others.stepApplying(step);
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        others.stepFinished(outcome);
    }

    /** Inspects {@code members}, unless the plan has changed nothing or was still creating the cluster. */
    void inspect(List<NodeLayout> members) {
        if (!changed || (cluster.isNew() && !operation.isRecovery())) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        ExecutorService threads = Daemons.perTask("member state");
        try {
            Map<NodeSpec, Future<Optional<String>>> answers = new LinkedHashMap<>();
            for (NodeLayout member : members) {
                if (operation.keepsRunning(member.member())) {
                    answers.put(member.member(), threads.submit(() -> wayBack(member)));
                }
            }
            threads.shutdown();
            threads.awaitTermination(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            lines = describe(answers);
        } catch (InterruptedException again) {
            interrupted = true;
            lines = List.of(unknown("the members are"));
        } finally {
            threads.shutdownNow();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** What the operator must do to get the member back; empty if it is running. */
    private Optional<String> wayBack(NodeLayout member) throws InterruptedException {
        Node node = member.node();
        ServiceStatus.State state = node.state();
        if (state == ServiceStatus.State.RUNNING) {
            return Optional.empty();
        }
        String name = cluster.name();
        Optional<String> own = operation.wayBack(cluster, member.member());
        if (own.isPresent()) {
            return own;
        }
        // A member that has crashed would crash again if it were only started, and a start that was refused would be
        // refused again.
        if (operation.isRecovery()
                || refusedStarts.contains(node.name())
                || state == ServiceStatus.State.DEAD
                || (node.joined() && !node.files().exists(node.data()))
                || node.files().exists(TakeOutOfService.kept(node))) {
            return Optional.of("run 'recover %s' and follow its advice".formatted(name));
        }
        boolean rolling = kind == LockKind.ROLLING || kind == LockKind.RESUMED;
        return Optional.of((rolling ? "run 'cluster resume %s'" : "run 'cluster up %s --start-only'").formatted(name));
    }

    private List<String> describe(Map<NodeSpec, Future<Optional<String>>> answers) {
        Map<String, List<String>> down = new LinkedHashMap<>();
        List<String> unknown = new ArrayList<>();
        answers.forEach((member, answer) -> {
            if (answer.state() == Future.State.SUCCESS) {
                answer.resultNow()
                        .ifPresent(way -> down.computeIfAbsent(way, _ -> new ArrayList<>())
                                .add(member.name()));
            } else {
                unknown.add(member.name());
            }
        });
        List<String> described = new ArrayList<>();
        down.forEach((way, names) -> described.add(
                "%s down. To get %s back, %s.".formatted(subject(names), names.size() == 1 ? "it" : "them", way)));
        if (!unknown.isEmpty()) {
            described.add(unknown(subject(unknown)));
        }
        return described;
    }

    private static String subject(List<String> names) {
        return String.join(", ", names) + (names.size() == 1 ? " is" : " are");
    }

    private String unknown(String subject) {
        return "Quorate could not check whether %s running. To find out, run 'recover %s'."
                .formatted(subject, cluster.name());
    }

    FailureException addedTo(FailureException failure) {
        List<String> all =
                Stream.concat(others.lines().stream(), lines.stream()).toList();
        if (all.isEmpty()) {
            return failure;
        }
        // These lines are about the state that the failure has left, which the diagnosis finds by itself.
        Hint down = Hint.diagnose(String.join("\n", all));
        return failure.describedAs(
                failure.failure().withHint(failure.failure().next().plus("\n", down)));
    }
}

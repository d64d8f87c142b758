package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.AwaitHealthy;
import dev.quorate.change.step.member.DataComparison;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.ReturningStep;
import dev.quorate.change.step.member.TakeOutOfService;
import dev.quorate.cluster.data.DatabaseWait;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.UncomparedMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compares the members after a plan has started one with its old data, and takes those out of service that differ from the
 * majority. A value that changed on a disk shows in nothing but the hash.
 *
 * <p>That happens when the plan ends, also by a failure, and before it restarts the next member, whose vote the damaged one would
 * otherwise have to replace.
 */
final class ReturnedData implements PlanListener, StepGate {

    private static final Duration TO_FIND_LEADER = Duration.ofSeconds(30);
    private static final Duration TO_CATCH_UP = Duration.ofSeconds(12);
    private static final Duration BETWEEN_HASHES = Duration.ofSeconds(2);

    /** What is left to tell the operator. */
    sealed interface Result {

        record Same() implements Result {}

        /** Too few members run for a quorum, so they serve nothing. The start that completes the quorum compares them. */
        record Postponed(Set<String> members) implements Result {}

        record Unknown(Failure failure) implements Result {}

        record Different(Failure failure) implements Result {}

        /** @param strict false for a part of a command that goes on, and checks its result itself */
        default void report(Consumer<String> note, boolean strict) {
            switch (this) {
                case Same _ -> {}
                case Postponed(Set<String> members) ->
                    note.accept("The data of %s will be compared when a majority of the members is running."
                            .formatted(String.join(", ", members)));
                case Unknown(Failure failure) when !strict -> note.accept("warning: " + failure.what());
                case Unknown(Failure failure) -> throw new OperatorException(failure);
                case Different(Failure failure) -> throw new OperatorException(failure);
            }
        }
    }

    private final OperationContext context;
    private final CorruptionRecorder corruption;
    private final Consumer<Step> runner;
    private final Set<String> returned = new LinkedHashSet<>();
    private Optional<RunningCluster> cluster = Optional.empty();
    private boolean wasDown;
    private Result result = new Result.Same();

    /** @param runner runs a step under the lock of the plan */
    ReturnedData(OperationContext context, CorruptionRecorder corruption, Consumer<Step> runner) {
        this.context = context;
        this.corruption = corruption;
        this.runner = runner;
    }

    @Override
    public synchronized void stepFinished(StepOutcome outcome) {
        ReturningStep.clusterOf(outcome.step()).ifPresent(found -> {
            cluster = Optional.of(found);
            returned.add(outcome.step().target());
            wasDown |= !(outcome.step().unwrapped() instanceof RestartMember restart && restart.hasRestarted());
        });
    }

    @Override
    public synchronized void before(Step step) throws InterruptedException {
        if (wasDown && step.isPausePoint() && compare() instanceof Result.Different(Failure failure)) {
            result = new Result.Same();
            throw new OperatorException(failure);
        }
    }

    /** {@code failure} of the plan, with what a comparison has found. */
    OperatorException addedTo(OperatorException failure) {
        try {
            return wasDown && compare() instanceof Result.Different(Failure found)
                    ? new OperatorException(found.withWhat(failure.failure().what() + "\n" + found.what()), failure)
                    : failure;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Compares the members if one has returned that was not compared yet. */
    synchronized Result compare() throws InterruptedException {
        if (returned.isEmpty()) {
            return result;
        }
        try (EtcdClient client = cluster.orElseThrow().connect()) {
            result = compare(client);
        } catch (OperatorException e) {
            result = unknown(String.join(", ", returned) + " (" + e.failure().what() + ")");
        }
        wasDown = false;
        if (result instanceof Result.Same || result instanceof Result.Different) {
            returned.clear();
        }
        return result;
    }

    private Result compare(EtcdClient client) throws InterruptedException {
        List<NodeLayout> started = members().stream()
                .filter(member -> returned.contains(member.name()))
                .toList();
        List<Node> nodes = started.stream().map(NodeLayout::asInstalled).toList();
        DatabaseWait.toReturn(nodes, client, context.tools().polling(TO_FIND_LEADER))
                .until(() -> haveSettled(client, started) || !mayHaveQuorum(client, started));
        List<Node> exited = new ArrayList<>();
        for (Node node : nodes) {
            if (!node.status().alive()) {
                exited.add(node);
            }
        }
        if (!mayHaveQuorum(client, started)) {
            return exited.isEmpty()
                    ? new Result.Postponed(new LinkedHashSet<>(returned))
                    : hasExited(exited.getFirst());
        }
        Set<String> running = nodes.stream()
                .filter(node -> !exited.contains(node))
                .map(Node::name)
                .collect(Collectors.toSet());
        return judge(hashes(client, running), running, exited);
    }

    /** Whether each of {@code started} follows a leader, or has exited. */
    private boolean haveSettled(EtcdClient client, List<NodeLayout> started) throws InterruptedException {
        for (NodeLayout member : started) {
            if (endpoints(member).stream().noneMatch(at -> AwaitHealthy.isLed(client, at))
                    && member.asInstalled().status().alive()) {
                return false;
            }
        }
        return true;
    }

    private boolean mayHaveQuorum(EtcdClient client, List<NodeLayout> started) throws InterruptedException {
        List<Boolean> running = ParallelWork.onHosts(
                members(),
                member -> started.contains(member)
                        ? member.asInstalled().status().alive()
                        : endpoints(member).stream().anyMatch(at -> client.listens(at)));
        return running.stream().filter(Boolean::booleanValue).count() >= Quorum.majorityOf(running.size())
                || started.stream()
                        .flatMap(member -> endpoints(member).stream())
                        .anyMatch(at -> AwaitHealthy.isLed(client, at));
    }

    private DataComparison hashes(EtcdClient client, Set<String> wanted) throws InterruptedException {
        List<Node> nodes = members().stream().map(NodeLayout::asInstalled).toList();
        List<DataComparison> found = new ArrayList<>();
        new Polling(context.tools().pause(), TO_CATCH_UP, BETWEEN_HASHES).until(() -> {
            found.add(DataComparison.of(client, nodes, wanted));
            return found.getLast().differs()
                    || found.getLast().uncompared(wanted).isEmpty();
        });
        return found.getLast();
    }

    /** etcd's own check also refuses a sound member while a damaged one runs, so it counts only if all that run agree. */
    private Result judge(DataComparison found, Set<String> running, List<Node> exited) throws InterruptedException {
        if (found.differs()) {
            List<String> outvoted =
                    found.outvoted().stream().map(MemberState::name).toList();
            return different("the data of the members differs: " + found.text(), found, outvoted);
        }
        List<String> refused = new ArrayList<>();
        for (Node node : exited) {
            if (!found.majority().isEmpty()
                    && KnownLogLine.in(LogReason.of(node))
                            .filter(KnownLogLine::reportsOtherData)
                            .isPresent()) {
                refused.add(node.name());
            }
        }
        if (!refused.isEmpty()) {
            return different(
                    "etcd has found that the data of %s differs from that of the other members"
                            .formatted(String.join(", ", refused)),
                    found,
                    refused);
        }
        if (!exited.isEmpty()) {
            return hasExited(exited.getFirst());
        }
        return found.uncompared(running).isEmpty()
                ? new Result.Same()
                : unknown(UncomparedMember.text(found.uncompared(running)));
    }

    private Result different(String what, DataComparison found, List<String> wrong) {
        found.state()
                .ifPresent(state -> corruption.record(
                        context.clusterDirectory(),
                        state,
                        context.tools().clock().instant()));
        List<String> agreeing = found.majority().stream().map(MemberState::name).toList();
        List<String> lines = new ArrayList<>(List.of(what));
        for (String name : wrong) {
            lines.add(takeOut(name, agreeing, found.needed()));
        }
        if (wrong.isEmpty()) {
            lines.add("No majority shows which data is right, so no member was stopped. Clients can read wrong data.");
        }
        return new Result.Different(new Failure(
                String.join("\n", lines),
                Hint.diagnose(
                        "run 'recover %s' to see how to rebuild the members that differ".formatted(context.name())),
                ExitCode.ERROR));
    }

    private String takeOut(String name, List<String> agreeing, int needed) {
        try {
            Node node = cluster.orElseThrow()
                    .nodes()
                    .apply(name)
                    .orElseThrow(() -> OperatorException.of(ExitCode.ERROR, "it is not in the cluster file"));
            List<Endpoint> others = members().stream()
                    .filter(member -> agreeing.contains(member.name()))
                    .flatMap(member -> endpoints(member).stream().limit(1))
                    .toList();
            runner.accept(new TakeOutOfService(node, cluster.orElseThrow().at(others), needed));
            return "Quorate has stopped %s, which cannot start again until it is rebuilt. Its database is kept as %s."
                    .formatted(name, TakeOutOfService.kept(node));
        } catch (OperatorException e) {
            return "Clients may read wrong data from %s, because Quorate could not take it out of service: %s"
                    .formatted(name, e.failure().what());
        }
    }

    private Result hasExited(Node node) throws InterruptedException {
        return new Result.Unknown(new Failure(
                node.name() + " has exited: " + LogReason.of(node),
                Hint.diagnose("run 'recover %s' and follow its advice".formatted(context.name())),
                ExitCode.ERROR));
    }

    private Result unknown(String members) {
        return new Result.Unknown(new Failure(
                "could not compare the data of %s with the other members. It was started, and is still running"
                        .formatted(members),
                Hint.diagnose("run 'recover %s' to compare the data; if authentication is enabled, add --user root"
                        .formatted(context.name())),
                ExitCode.ERROR));
    }

    private List<NodeLayout> members() {
        return OperationContext.current(context.all());
    }

    private List<Endpoint> endpoints(NodeLayout member) {
        return context.etcd(List.of(member)).settings().endpoints();
    }
}

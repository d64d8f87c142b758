package dev.quorate.change.stages;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The record of operations that have changed the cluster, but not yet the cluster file or the certificate store. Until they have, {@code cluster
 * up} would undo their steps. Each line has a subject, which is the name of a member or {@link #WHOLE_CLUSTER}, and the command that continues.
 */
public record UnfinishedOperations(OperationContext cluster) {

    /** No member can have this name. */
    public static final String WHOLE_CLUSTER = "*";

    public Stage begin(String subject, String command) {
        Map<String, String> commands = read();
        commands.put(subject, command);
        return write(commands);
    }

    /** For the plan that has the {@link #begin}. */
    public Stage end(String subject) {
        Map<String, String> commands = read();
        commands.remove(subject);
        return write(commands);
    }

    /** For the plan of another operation, which takes the place of the unfinished one. */
    public Stage endIfBegun(String subject) {
        return end(subject).onlyIf(read().containsKey(subject));
    }

    /** Whether the cluster file must not be applied. */
    boolean holdBack() {
        return !read().isEmpty();
    }

    /** @throws OperatorException if the cluster file must not be applied */
    public void requireNone() {
        if (holdBack()) {
            throw refusal().failure();
        }
    }

    /** The plan of {@code cluster up} meanwhile. It still starts the members that stay, because the operation cannot finish without a quorum. */
    List<Stage> insteadOfUp(PlanOptions options) {
        Set<String> leaving = read().keySet();
        OperationContext staying = cluster.only(cluster.current().stream()
                .filter(member -> !leaving.contains(member.name()))
                .toList());
        ClusterStages stages = new ClusterStages(staying, options);
        return List.of(
                stages.checkRecord(), stages.startMembers(), Stage.of(new CheckFinished(cluster.name(), refusal())));
    }

    private StepState.Blocked refusal() {
        Map.Entry<String, String> first = read().entrySet().iterator().next();
        String finish = "finish it first: run '%s'".formatted(first.getValue());
        return new StepState.Blocked(
                "'%s' has not finished, and applying the cluster file would undo its steps".formatted(first.getValue()),
                first.getKey().equals(WHOLE_CLUSTER)
                        ? finish
                        : "%1$s; or, to get %2$s back where the cluster file has it, run 'member replace %2$s %3$s'"
                                .formatted(finish, first.getKey(), cluster.name()));
    }

    private record CheckFinished(String cluster, StepState.Blocked state) implements CheckStep {

        @Override
        public StepLabel label() {
            return new StepLabel("check unfinished changes", cluster);
        }

        @Override
        public StepState inspect() {
            return state;
        }
    }

    /** Without the members that are no longer in the cluster file. */
    private Map<String, String> read() {
        Map<String, String> commands = new LinkedHashMap<>();
        try {
            for (String line : Files.exists(file()) ? Files.readAllLines(file()) : List.<String>of()) {
                String[] parts = line.split(" ", 2);
                if (parts.length == 2
                        && (parts[0].equals(WHOLE_CLUSTER)
                                || cluster.spec().member(parts[0]).isPresent())) {
                    commands.put(parts[0], parts[1]);
                }
            }
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read " + file(), e);
        }
        return commands;
    }

    private Stage write(Map<String, String> commands) {
        String text = commands.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue() + "\n")
                .collect(Collectors.joining());
        return Stage.of(new KeepRecord(
                cluster.tools().here(),
                "record unfinished change",
                file(),
                text.isEmpty() ? Optional.empty() : Optional.of(text)));
    }

    private Path file() {
        return cluster.clusterDirectory().unfinished();
    }
}

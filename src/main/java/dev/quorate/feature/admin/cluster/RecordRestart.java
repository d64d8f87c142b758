package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.restart.RestartOrder;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Records on the hosts which processes a restart is to replace, unless an interrupted restart has already done so. */
final class RecordRestart implements Step {
    /** After this time, the same command starts a new restart instead of continuing the old one. */
    private static final Duration VALID = Duration.ofHours(1);

    private static final ParallelWork HOSTS = new ParallelWork(16);

    private final OperationContext cluster;
    private final List<Node> nodes;
    private final boolean resumed;
    private volatile Map<String, Long> recorded = Map.of();

    /** @param resumed whether to continue an interrupted restart however old it is */
    RecordRestart(OperationContext cluster, List<Node> nodes, boolean resumed) {
        this.cluster = cluster;
        this.nodes = List.copyOf(nodes);
        this.resumed = resumed;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("record restart", cluster.spec().name());
    }

    /** The reason to restart {@code node}, for a step after this one. */
    RestartCause order(Node node) {
        return () -> new RestartOrder(node, Optional.ofNullable(recorded.get(node.name()))).inspect();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<RestartRecord> found = HOSTS.all(nodes, RecordRestart::read).stream()
                .flatMap(Optional::stream)
                .filter(this::continues)
                .findFirst();
        if (found.isEmpty()) {
            return StepState.needed("allows an interrupted restart to be continued");
        }
        recorded = found.get().processes();
        return StepState.done(
                "continuing the restart that was started at " + found.get().ordered());
    }

    private static Optional<RestartRecord> read(Node node) throws InterruptedException {
        return node.host()
                .files()
                .present(ChangeRecords.restart(node))
                .flatMap(file -> RestartRecord.parse(new String(file.content(), StandardCharsets.UTF_8)
                        .lines()
                        .toList()));
    }

    private boolean continues(RestartRecord record) {
        return record.processes().keySet().equals(nodes.stream().map(Node::name).collect(Collectors.toSet()))
                && (resumed
                        || record.ordered()
                                .isAfter(cluster.tools().clock().instant().minus(VALID)));
    }

    @Override
    public void apply() throws InterruptedException {
        Iterator<ServiceStatus> statuses =
                HOSTS.all(nodes, node -> node.services().status(node.service())).iterator();
        Map<String, Long> processes = new LinkedHashMap<>();
        nodes.forEach(node -> processes.put(
                node.name(),
                statuses.next().process().map(ServiceStatus.Running::pid).orElse(0L)));
        String text = new RestartRecord(cluster.tools().clock().instant(), processes).text();
        HOSTS.all(nodes, node -> {
            new KeepRecord(node.host(), title(), ChangeRecords.restart(node), Optional.of(text)).apply();
            return node;
        });
    }

    /**
     * The processes that a restart is to replace. The record is kept until the restart is complete, so that running it
     * again after an interruption continues with the remaining members.
     *
     * @param ordered when the restart began
     * @param processes process IDs by member; 0 if none was running
     */
    private record RestartRecord(Instant ordered, Map<String, Long> processes) {

        /** Returns nothing if the file was truncated or edited. */
        static Optional<RestartRecord> parse(List<String> lines) {
            try {
                Map<String, Long> processes = new LinkedHashMap<>();
                for (String line : lines.subList(1, lines.size())) {
                    String[] words = line.split(" ", 2);
                    processes.put(words[0], Long.valueOf(words[1]));
                }
                return Optional.of(new RestartRecord(Instant.parse(lines.getFirst()), processes));
            } catch (DateTimeParseException | IllegalArgumentException | IndexOutOfBoundsException e) {
                return Optional.empty();
            }
        }

        String text() {
            return ordered + "\n"
                    + processes.entrySet().stream()
                            .map(process -> process.getKey() + " " + process.getValue() + "\n")
                            .collect(Collectors.joining());
        }
    }
}

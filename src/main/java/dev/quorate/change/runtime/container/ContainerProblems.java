package dev.quorate.change.runtime.container;

import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.Containers;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.log.ContainerExit;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.HostFact.Kind;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.output.ByteSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks the engine how the container of a member last ended. */
final class ContainerProblems {
    private static final String TEMPLATE = """
            {{printf "status=%s\\ncode=%d\\nkilled=%v\\n" .State.Status .State.ExitCode .State.OOMKilled}}\
            {{printf "restarts=%d\\nlimit=%d\\nerror=%s" .RestartCount .HostConfig.Memory .State.Error}}""";
    private static final int LAST_LINES = 50;

    private ContainerProblems() {}

    /** Present if the user of the host may run the engine, but is not root and cannot read the data of {@code node}. */
    static Optional<HostFact> withoutRoot(Node node) throws InterruptedException {
        String script = "[ \"$(id -u)\" = 0 ] || [ -r \"$1\" ] || echo closed";
        boolean closed = !node.output(
                        new ShellScript("check the access to the data", script).reads(node.dataDirectory()))
                .isBlank();
        return closed ? Optional.of(HostFact.of("volume-needs-root")) : Optional.empty();
    }

    /** Empty if there is no such container. The engine forgets the exit status when it starts a container again. */
    static List<HostFact> of(Host host, ContainerName id) throws InterruptedException {
        Containers containers = new Containers(host);
        Map<String, String> facts =
                ServiceStatus.facts(containers.inspect(id, TEMPLATE).orElse("").lines());
        String restarts = facts.getOrDefault("restarts", "0");
        String code = facts.getOrDefault("code", "0");
        if (!facts.getOrDefault("error", "").isEmpty()) {
            return List.of(HostFact.of(
                    Kind.EXITED, "%s could not start its container: %s".formatted(id.engine(), facts.get("error"))));
        }
        if (Boolean.parseBoolean(facts.get("killed"))) {
            long limit = Long.parseLong(facts.getOrDefault("limit", "0"));
            return List.of(ContainerExit.outOfMemory(limit == 0 ? "" : ByteSize.text(limit), restarts, id.name()));
        }
        if (Containers.STOPPED.contains(code)) {
            return List.of();
        }
        List<HostFact> problems = new ArrayList<>(List.of(ContainerExit.exited(code, restarts)));
        if (!code.equals(ContainerExit.KILLED)) {
            ContainerExit.lastWords(containers.logTail(id.service(), LAST_LINES))
                    .ifPresent(problems::add);
        }
        return problems;
    }
}

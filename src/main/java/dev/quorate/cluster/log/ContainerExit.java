package dev.quorate.cluster.log;

import dev.quorate.cluster.node.HostFact;
import java.util.List;
import java.util.Optional;

/** The facts about the end of a container's last run, whichever engine reports it. */
public final class ContainerExit {

    /** The exit status after SIGKILL, of which the log says nothing. */
    public static final String KILLED = "137";

    private ContainerExit() {}

    /** @param restarts how often it has been started again automatically */
    public static HostFact exited(String status, String restarts) {
        return HostFact.of(
                HostFact.Kind.EXITED, "its container last exited with status " + status + restarted(restarts));
    }

    /**
     * @param limit empty if the container has none
     * @param container its name; empty in a pod
     */
    public static HostFact outOfMemory(String limit, String restarts, String container) {
        String limited = container.isEmpty() ? "pod-memory-limit" : "container-memory-limit";
        String repeated = limit.isEmpty() ? "machine-out-of-memory" : limited;
        return HostFact.of(
                restarts.equals("0") ? "out-of-memory" : repeated,
                limit.isEmpty() ? "it has no limit" : "its limit is " + limit,
                restarted(restarts),
                container);
    }

    /** Empty if {@code log} is. */
    public static Optional<HostFact> lastWords(List<String> log) {
        return log.isEmpty()
                ? Optional.empty()
                : Optional.of(HostFact.of(HostFact.Kind.LAST_WORDS, "the log of that run says: " + LogReason.of(log)));
    }

    private static String restarted(String restarts) {
        return switch (restarts) {
            case "", "0" -> "";
            case "1" -> ", and has been restarted once";
            default -> ", and has been restarted " + restarts + " times";
        };
    }
}

package dev.quorate.adapter.remote;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The status of a service.
 *
 * @param process its process; empty if there is none
 * @param startPending whether it has no process but may get one at any moment, as when systemd waits to restart it
 */
public record ServiceStatus(State state, Optional<Running> process, boolean startPending) {

    /** What a service is doing. */
    public enum State {
        RUNNING,
        /** Its process is suspended by a signal. */
        PAUSED,
        /** Not started, or stopped on purpose. */
        STOPPED,
        /** Ended on its own, or was killed. */
        DEAD
    }

    /** A process and the time it started. A negative ID tells the runs of a pod apart, but is not that of a process on the host. */
    public record Running(long pid, Instant since) {}

    public static ServiceStatus running(Running process) {
        return new ServiceStatus(State.RUNNING, Optional.of(process), false);
    }

    public static ServiceStatus paused(Running process) {
        return new ServiceStatus(State.PAUSED, Optional.of(process), false);
    }

    public static ServiceStatus stopped() {
        return new ServiceStatus(State.STOPPED, Optional.empty(), false);
    }

    public static ServiceStatus dead() {
        return new ServiceStatus(State.DEAD, Optional.empty(), false);
    }

    /** The facts in lines of the form {@code NAME=VALUE}. */
    public static Map<String, String> facts(Stream<String> lines) {
        return lines.filter(line -> line.contains("="))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, second) -> second));
    }

    /** The status of the process that a host reports with {@code MainPID}, {@code Stat}, {@code Age} and {@code Now}; empty if it reports none. */
    public static Optional<ServiceStatus> ofProcess(Map<String, String> facts) {
        if (!facts.containsKey("Age")) {
            return Optional.empty();
        }
        Instant since = Instant.ofEpochSecond(Long.parseLong(facts.get("Now"))
                - Long.parseLong(facts.get("Age").strip()));
        Running process = new Running(Long.parseLong(facts.get("MainPID")), since);
        return Optional.of(facts.getOrDefault("Stat", "").startsWith("T") ? paused(process) : running(process));
    }

    /** Whether there is a process, paused or not. */
    public boolean alive() {
        return process.isPresent();
    }

    /** Whether there is no process and none will start by itself. Only then may the service's data be moved. */
    public boolean inactive() {
        return !alive() && !startPending;
    }
}

package dev.quorate.adapter.remote;

import java.time.Instant;
import java.util.Optional;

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

    /** A process and the time it started. */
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

    /** Whether there is a process, paused or not. */
    public boolean alive() {
        return process.isPresent();
    }

    /** Whether there is no process and none will start by itself. Only then may the service's data be moved. */
    public boolean inactive() {
        return !alive() && !startPending;
    }
}

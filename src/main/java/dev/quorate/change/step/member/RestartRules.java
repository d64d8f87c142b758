package dev.quorate.change.step.member;

import java.time.Duration;

/**
 * The conditions for a restart.
 *
 * @param outage whether to restart even if the cluster has no quorum meanwhile
 * @param soak how long the cluster must keep its leader and its healthy voters afterwards before anything else is changed
 * @param login what the plan needs the login for
 */
public record RestartRules(boolean outage, Duration soak, LoginCheck login) {

    /** Requires a quorum; the next member follows as soon as this one has caught up. */
    public static final RestartRules DEFAULT = new RestartRules(false, Duration.ZERO);

    public RestartRules(boolean outage, Duration soak) {
        this(outage, soak, LoginCheck.FOR_RESTARTS);
    }

    public RestartRules with(LoginCheck other) {
        return new RestartRules(outage, soak, other);
    }

    /** As {@link #DEFAULT}, but without requiring a quorum if {@code outage} is true. */
    public static RestartRules allowing(boolean outage) {
        return new RestartRules(outage, Duration.ZERO);
    }
}

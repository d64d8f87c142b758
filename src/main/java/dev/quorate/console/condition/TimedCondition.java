package dev.quorate.console.condition;

import java.time.Duration;

/**
 * A condition to wait for.
 *
 * @param limit the maximum time to wait
 */
record TimedCondition(Condition condition, Duration limit) {

    /** The limit if none is given. */
    static final Duration DEFAULT = Duration.ofMinutes(1);
}

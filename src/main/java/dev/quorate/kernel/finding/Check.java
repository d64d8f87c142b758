package dev.quorate.kernel.finding;

/**
 * Checks one thing and changes nothing.
 *
 * @param <T> what is checked; its data is gathered before any check runs
 */
@FunctionalInterface
public interface Check<T> {

    /** Adds to {@code findings} what is wrong with {@code subject} or worth knowing; adds nothing if all is well. */
    void check(T subject, Findings findings);
}

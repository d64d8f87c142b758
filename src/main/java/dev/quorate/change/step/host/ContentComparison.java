package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.Host;

/** Compares a file written by somebody else by its meaning, not by its text. */
@FunctionalInterface
public interface ContentComparison {

    /** Accepts no other text. */
    ContentComparison LITERAL = _ -> false;

    /** Whether the content on {@code host} has the wanted meaning, although its text differs. */
    boolean holds(Host host) throws InterruptedException;

    /** Whether the text is what an earlier release of Quorate wrote for the same settings. It then counts as the wanted text. */
    default boolean isEarlierFormat(Host host) throws InterruptedException {
        return false;
    }
}

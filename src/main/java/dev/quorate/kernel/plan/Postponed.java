package dev.quorate.kernel.plan;

import dev.quorate.base.time.Polling;

/**
 * A step whose change a later step makes if {@code condition} holds. A preview shows it in its own place, with the same step for
 * other targets.
 */
public record Postponed(Step wrapped, Polling.Condition condition) implements ForwardingStep {}

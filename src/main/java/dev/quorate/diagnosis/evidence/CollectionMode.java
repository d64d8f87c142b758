package dev.quorate.diagnosis.evidence;

import java.time.Duration;

/**
 * How the evidence was collected.
 *
 * @param thorough whether everything within reach was checked; false for {@code status} and the prompt
 * @param waited how long the members had to answer
 */
public record CollectionMode(boolean thorough, Duration waited) {
    public static final CollectionMode ENDPOINTS_ONLY = new CollectionMode(false, Duration.ZERO);
}

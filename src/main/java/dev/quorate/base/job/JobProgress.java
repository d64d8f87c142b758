package dev.quorate.base.job;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How far a job is.
 *
 * @param activity what it does at the moment
 * @param percent from 0 to 100; empty for work without an end
 * @param left an estimate from the speed so far; empty if it is too early to say, or if the estimated time has passed
 */
public record JobProgress(String activity, OptionalInt percent, Optional<Duration> left) {}

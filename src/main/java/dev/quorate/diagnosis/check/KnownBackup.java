package dev.quorate.diagnosis.check;

import java.time.Duration;

/**
 * The newest backup from one source.
 *
 * @param source {@code snapshot} (saved from this machine), {@code schedule} or {@code continuous}
 * @param location the member of a schedule, or the destination of a continuous backup; otherwise empty
 */
public record KnownBackup(String source, String location, Duration age) {}

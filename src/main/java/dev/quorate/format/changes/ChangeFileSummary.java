package dev.quorate.format.changes;

import java.util.Optional;

/**
 * What could be read of a change file.
 *
 * @param header empty if the file ends or is damaged before its end
 * @param position after the last whole batch
 * @param end the name of the next file, or an empty text if the follower was stopped; empty while the file is open, and after a
 *     crash
 * @param damage why the rest cannot be read, to follow the name of the file. A last frame that was cut off is not damage: it
 *     is being written, or was never reported as saved
 */
public record ChangeFileSummary(
        Optional<ChangeHeader> header,
        Optional<BackupPosition> position,
        Optional<String> end,
        Optional<String> damage) {

    public static ChangeFileSummary unreadable(String damage) {
        return new ChangeFileSummary(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(damage));
    }

    public boolean stopped() {
        return end.filter(String::isEmpty).isPresent();
    }

    public Optional<String> next() {
        return end.filter(name -> !name.isEmpty());
    }
}

package dev.quorate.backup.destination;

import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeHeader;
import java.util.Optional;

/**
 * Where the changes of a series end, as far as they can be read.
 *
 * @param stopped whether the backup agent was stopped there
 * @param problem the file that is damaged or missing, if the series went on
 */
public record SeriesEnd(ChangeHeader header, BackupPosition position, boolean stopped, Optional<String> problem) {}

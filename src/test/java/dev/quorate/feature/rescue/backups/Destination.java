package dev.quorate.feature.rescue.backups;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** Where the backup of a scenario is kept. */
interface Destination extends AutoCloseable {

    /** As an operator types it. */
    String location();

    /** The variables that a program needs to reach it. */
    Map<String, String> environment();

    /** Replaces its fault, if it has one, with {@code fault}. {@link BackupScenario.Event#FAULTS_END} repairs it. */
    void setFault(BackupScenario.Event fault) throws IOException;

    /** A directory that has its files now, whatever fault it has. */
    Path files();

    /** The names of its files now, whatever fault it has. */
    Set<String> names();

    /** Cuts off the second half of what is stored for the file {@code name}. */
    void truncate(String name) throws IOException;

    @Override
    void close() throws IOException;
}

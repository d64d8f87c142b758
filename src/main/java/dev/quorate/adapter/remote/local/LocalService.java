package dev.quorate.adapter.remote.local;

import java.nio.file.Path;
import java.util.List;

/**
 * The local counterpart of a systemd unit: what to run, and where to record its process.
 *
 * @param command the absolute path of the program, and its arguments
 * @param log the file that its standard output and standard error are appended to
 * @param processFile the file that identifies its process
 */
public record LocalService(List<String> command, Path log, Path processFile) {

    public LocalService {
        command = List.copyOf(command);
    }
}

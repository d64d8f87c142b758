package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ssh.SshConfigFiles.Setting;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.util.Locale;

/** Limits what one {@code ssh_config} includes. A few files that each include the next several times would be read for hours. */
final class IncludeLimit {

    private static final int MOST_FILES = 5_000;
    private static final int MEBIBYTES = 16;

    private int files;
    private long bytes;

    /** @throws OperatorException if {@code file} is one too many */
    void count(Path file, Setting include) {
        bytes += file.toFile().length();
        if (++files > MOST_FILES || bytes > (long) MEBIBYTES << 20) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    String.format(
                            Locale.ROOT,
                            "the SSH configuration includes more than %,d files or %d MiB, at %s",
                            MOST_FILES,
                            MEBIBYTES,
                            include),
                    "include each file only once");
        }
    }
}

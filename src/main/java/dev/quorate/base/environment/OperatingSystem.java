package dev.quorate.base.environment;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What differs between Linux and macOS on the operator's machine. */
public final class OperatingSystem {

    /** macOS has no setsid program, but it has Perl. Without both, the program at least ignores the terminal. */
    private static final String DETACH = """
            if command -v setsid >/dev/null; then exec setsid "$@"; fi
            if command -v perl >/dev/null; then exec perl -MPOSIX -e 'setsid; exec { $ARGV[0] } @ARGV' -- "$@"; fi
            trap '' HUP INT QUIT TSTP
            exec "$@"
            """;

    private OperatingSystem() {}

    /** Whether this is Linux, with the {@code /proc} that callers are going to read. */
    public static boolean isLinux() {
        return "Linux".equals(System.getProperty("os.name")) && Files.exists(Path.of("/proc/self/status"));
    }

    /** @throws OperatorException on another system */
    public static void requireLinux(String subject) {
        if (!isLinux()) {
            throw OperatorException.of(ExitCode.BAD_FEATURE, subject + " needs Linux");
        }
    }

    /** The command line that starts {@code words} in a session of its own, which signals for the terminal do not reach. */
    public static List<String> detached(List<String> words) {
        return Stream.concat(Stream.of("/bin/sh", "-c", DETACH, "sh"), words.stream())
                .toList();
    }

    /** The name of this machine. The kernel is asked first, because Java waits for a name server. */
    public static String hostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException _) {
            return hostNameFromJava();
        }
    }

    private static String hostNameFromJava() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) { // the message begins with the name that does not resolve
            return String.valueOf(e.getMessage()).replaceFirst(":.*", "");
        }
    }
}

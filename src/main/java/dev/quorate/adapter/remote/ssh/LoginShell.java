package dev.quorate.adapter.remote.ssh;

import java.nio.charset.StandardCharsets;

/** Gets a script past a login shell of any kind. That shell sees one fixed line, which starts {@code sh}; the script follows as input. */
final class LoginShell {

    /**
     * Means the same in POSIX shells, tcsh and fish. {@code read} leaves the rest of the input to the script, and fails if its
     * line is incomplete, so half a script never runs.
     */
    static final String LINE = "exec sh -c 'IFS= read -r quorate_script && eval \"$quorate_script\"'";

    private LoginShell() {}

    /** Sends a script to a process that runs {@link #LINE}. */
    static void send(HostProcess process, String script) throws InterruptedException {
        String line = "eval \"$(printf '%s')\"\n".formatted(PrintfFormat.of(script.getBytes(StandardCharsets.UTF_8)));
        process.sendFirst(line.getBytes(StandardCharsets.US_ASCII));
    }
}

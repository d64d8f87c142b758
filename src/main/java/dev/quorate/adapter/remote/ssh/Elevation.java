package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import java.io.IOException;

/** Whether commands run as the user who logged in, or as root. */
sealed interface Elevation {

    /** As the user who logged in. */
    record None() implements Elevation {}

    /** As root, without a password. */
    record Free() implements Elevation {}

    /** As root, with a password. */
    record Password(SudoPassword password, String host) implements Elevation {}

    /** Starts {@code sh} with {@code script}, and with the quoted {@code words} as its arguments. */
    default HostProcess start(Transport transport, String script, String words, Runnable makeRoom)
            throws IOException, InterruptedException {
        return switch (this) {
            case None _ -> transport.start("exec " + shell(script, words), makeRoom);
            case Free _ -> transport.start("exec sudo -n -- " + shell(script, words), makeRoom);
            case Password(SudoPassword password, String host) -> {
                String line = SudoPrompt.SUDO + shell(SudoPrompt.ANNOUNCE + script, words);
                yield password.offer(host, secret -> new SudoPrompt(transport, makeRoom).start(line, host, secret));
            }
        };
    }

    static String shell(String script, String words) {
        return ShellCommand.reads("sh", "-c", script, "sh").line() + " " + words;
    }

    /** Whether the host has rejected the password since, as after a change of it. */
    default boolean isOutdated() {
        return this instanceof Password(SudoPassword password, String host)
                && password.rejectedFor(host).isPresent();
    }

    /** Prints how the user can become root: {@code root}, {@code free}, {@code asks}, {@code terminal}, {@code fails} or {@code none}. */
    ShellScript PROBE = ShellScript.file("way-to-root", "check for root access");
}

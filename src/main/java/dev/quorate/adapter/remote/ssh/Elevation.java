package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Turns a command into a line for the host's shell, to run as the user who logged in or as root.
 *
 * <p>sudo reads the password from standard input, before the command's own input. Whether sudo asks for it depends on rules
 * and cached credentials that may change at any time. So a marker line precedes the command's input, and everything before
 * the marker is discarded: a password that sudo did not read cannot reach the command.
 */
sealed interface Elevation {

    /** As the user who logged in. */
    record None() implements Elevation {}

    /** As root, without a password. */
    record Free() implements Elevation {}

    /** As root, with a password. */
    record Password(char[] secret) implements Elevation {}

    /** On the RHEL family, sudo's {@code secure_path} lacks the directories into which kubeadm and containerd are often installed. */
    String EXTEND_PATH = "export PATH=\"$PATH:/usr/local/sbin:/usr/local/bin:/opt/bin\"; ";

    /** Prints the process group, which is what an interruption ends, and then executes the command. */
    String ENTER = EXTEND_PATH + "read -r a b c d group rest </proc/$$/stat && echo \"" + GroupMark.WORD
            + " $group\" >&2; exec \"$@\"";

    String BEGINNING = "quorate-input-begins";
    String SKIP = "while IFS= read -r line && [ \"$line\" != " + BEGINNING + " ]; do :; done; ";

    default String line(ShellCommand command) {
        return switch (this) {
            case None _ -> "exec " + entering(command);
            case Free _ -> "exec sudo -n -- " + entering(command);
            case Password _ -> "exec sudo -k -S -p '' -- " + enter(SKIP + ENTER, command);
        };
    }

    default InputStream input(InputStream own) {
        return switch (this) {
            case None _, Free _ -> own;
            case Password(char[] secret) -> new SequenceInputStream(new ByteArrayInputStream(prelude(secret)), own);
        };
    }

    /** The words that run {@code command} as the current user, after they have reported its process group. */
    static String entering(ShellCommand command) {
        return enter(ENTER, command);
    }

    private static String enter(String script, ShellCommand command) {
        return ShellCommand.reads("sh", "-c", script, "sh").line() + " " + command.line();
    }

    private static byte[] prelude(char[] secret) {
        ByteBuffer password = StandardCharsets.UTF_8.encode(java.nio.CharBuffer.wrap(secret));
        byte[] rest = ("\n" + BEGINNING + "\n").getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(password.remaining() + rest.length)
                .put(password)
                .put(rest)
                .array();
    }

    /** Prints how the user can become root: {@code root}, {@code free}, {@code asks}, {@code terminal}, {@code fails} or {@code none}. */
    ShellScript PROBE = ShellScript.file("way-to-root", "check for root access");
}

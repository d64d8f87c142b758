package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellScript;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/** Whether commands run as the user who logged in, or as root. */
sealed interface Elevation {

    /** As the user who logged in. */
    record None() implements Elevation {}

    /** As root, without a password. */
    record Free() implements Elevation {}

    /** As root, with a password. */
    record Password(char[] secret) implements Elevation {}

    /** The start of a line whose other words are the command. */
    default String prefix() {
        return switch (this) {
            case None _ -> "exec ";
            case Free _ -> "exec sudo -n -- ";
            case Password _ -> "exec sudo -k -S -p '' -- ";
        };
    }

    /** {@code line}, after the password if sudo may ask for one. */
    default byte[] input(String line) {
        var input = new ByteArrayOutputStream();
        if (this instanceof Password password) {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(CharBuffer.wrap(password.secret()));
            input.write(bytes.array(), bytes.arrayOffset(), bytes.limit());
            input.write('\n');
        }
        input.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
        return input.toByteArray();
    }

    /** Prints how the user can become root: {@code root}, {@code free}, {@code asks}, {@code terminal}, {@code fails} or {@code none}. */
    ShellScript PROBE = ShellScript.file("way-to-root", "check for root access");
}

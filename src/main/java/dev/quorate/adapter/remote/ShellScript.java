package dev.quorate.adapter.remote;

import dev.quorate.base.files.BundledFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A script for a host's shell. Messages show its purpose, never its text.
 *
 * @param purpose as an imperative: {@code read the journal}
 * @param text for a POSIX shell; its arguments start at {@code $1}
 */
public record ShellScript(String purpose, String text) {

    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*#.*\\n");

    /** The script in {@code scripts/NAME.sh} next to this class, sent to hosts without its comments. */
    public static ShellScript file(String name, String purpose) {
        String file = "scripts/" + name + ".sh";
        String text = BundledFile.text(ShellScript.class, file);
        return new ShellScript(purpose, COMMENT.matcher(text).replaceAll(""));
    }

    /** This script, with the functions of {@code scripts/processes.sh} defined before it. */
    public ShellScript withProcessFunctions() {
        return new ShellScript(purpose, file("processes", purpose).text + text);
    }

    /** Like {@link #withProcessFunctions}, with those of {@code scripts/sockets.sh} too. */
    public ShellScript withSocketFunctions() {
        return new ShellScript(purpose, file("sockets", purpose).text + text).withProcessFunctions();
    }

    /** This script, with the function of {@code scripts/reload-units.sh} defined before it. */
    public ShellScript withReloadFunction() {
        return new ShellScript(purpose, file("reload-units", purpose).text + text);
    }

    /** The command for a script that only reads. */
    public ShellCommand reads(Object... arguments) {
        return ShellCommand.reads("sh", words(arguments)).called(purpose);
    }

    /** The command for a script that changes its host. */
    public ShellCommand changes(Object... arguments) {
        return ShellCommand.changes("sh", words(arguments)).called(purpose);
    }

    private Object[] words(Object... arguments) {
        return Stream.concat(Stream.of("-c", text, "sh"), Stream.of(arguments)).toArray();
    }
}

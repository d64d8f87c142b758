package dev.quorate.adapter.remote;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command as a list of words, never as text for a shell to split.
 *
 * @param words the program and its arguments; never a secret, since every user of a host can see them
 * @param access whether it changes the host
 * @param input its standard input, never shown: the place for secrets
 * @param limit the time it may take
 * @param purpose what it does, shown to operators instead of its words
 * @param remembered whether the {@link ReadMemory} may have what it reads or changes
 */
public record ShellCommand(
        List<String> words, Access access, byte[] input, Duration limit, Optional<String> purpose, boolean remembered) {

    /** Whether a command changes its host. */
    public enum Access {
        READS,
        /** A change that may safely run twice, such as the renewal of a lease. */
        RENEWS,
        CHANGES
    }

    private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(60);
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    public ShellCommand {
        words = List.copyOf(words);
        if (words.isEmpty()) {
            throw new IllegalArgumentException("command without words");
        }
    }

    public ShellCommand(List<String> words, Access access, byte[] input, Duration limit, Optional<String> purpose) {
        this(words, access, input, limit, purpose, true);
    }

    /** A command that only reads. */
    public static ShellCommand reads(String program, Object... arguments) {
        return new ShellCommand(words(program, arguments), Access.READS, new byte[0], DEFAULT_LIMIT, Optional.empty());
    }

    /** A command that changes its host. */
    public static ShellCommand changes(String program, Object... arguments) {
        return new ShellCommand(
                words(program, arguments), Access.CHANGES, new byte[0], DEFAULT_LIMIT, Optional.empty());
    }

    public ShellCommand withInput(byte[] newInput) {
        return new ShellCommand(words, access, newInput, limit, purpose, remembered);
    }

    /** The same change, which may be sent again if it is not known whether it has run. */
    public ShellCommand renewing() {
        return new ShellCommand(words, Access.RENEWS, input, limit, purpose, remembered);
    }

    /** For a clock, a measurement or a lease: such a read always goes to the host, and such a change outdates no other read. */
    public ShellCommand unremembered() {
        return new ShellCommand(words, access, input, limit, purpose, false);
    }

    boolean isLong() {
        return limit.compareTo(DEFAULT_LIMIT) > 0;
    }

    public ShellCommand within(Duration newLimit) {
        return new ShellCommand(words, access, input, newLimit, purpose, remembered);
    }

    public ShellCommand called(String newPurpose) {
        return new ShellCommand(words, access, input, limit, Optional.of(newPurpose), remembered);
    }

    /** The command as one line that a POSIX shell splits into exactly these words. */
    public String line() {
        return words.stream().map(ShellCommand::quote).collect(Collectors.joining(" "));
    }

    private static List<String> words(String program, Object... arguments) {
        return Stream.concat(Stream.of(program), Arrays.stream(arguments).map(String::valueOf))
                .toList();
    }

    /** {@code word} as a POSIX shell reads it back. */
    public static String quote(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** The purpose, or else the command line, without the text of a script; never the standard input. */
    @Override
    public String toString() {
        return purpose.orElseGet(() -> isScript() ? "a shell script" : line());
    }

    private boolean isScript() {
        return words.size() > 2 && words.getFirst().equals("sh") && words.get(1).equals("-c");
    }
}

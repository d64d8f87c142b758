package dev.quorate.kernel.command;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What a recording must know about a running command, and cannot see in its text. Code that asks the operator says here what a
 * script has in place of the answer. Any other question makes the recording warn that a replay needs a terminal.
 */
public final class ReplayNotes {

    private static final ScopedValue<ReplayNotes> CURRENT = ScopedValue.newInstance();

    private final List<String> words = new ArrayList<>();
    private final Set<Flag<?>> secretVariables = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private Optional<String> command = Optional.empty();
    private Optional<Long> lease = Optional.empty();
    private boolean asked;
    private boolean answersInWords;
    private boolean omitted;

    /** The notes of the command that is being recorded. If there is none, nobody reads them. */
    public static ReplayNotes current() {
        return CURRENT.orElse(new ReplayNotes());
    }

    /** Asks a question that a script does not ask, or of which the caller notes what a script needs. */
    public static <T> T unnoted(Supplier<T> question) {
        return new ReplayNotes().during(question);
    }

    public <T> T during(Supplier<T> command) {
        return ScopedValue.where(CURRENT, this).call(command::get);
    }

    /** The command needs {@code more} in a script. They replace the input that it has read. */
    public void addWords(List<String> more) {
        words.addAll(more);
        answersInWords |= asked;
        asked = false;
    }

    /** A script has the command {@code other} in place of this one, with the same words and {@code more}. */
    public void replaceBy(String other, List<String> more) {
        command = Optional.of(other);
        addWords(more);
    }

    /** In a script, {@code flag} names the environment variable with a secret that the operator has typed. */
    public void addSecretVariable(Flag<?> flag) {
        secretVariables.add(flag);
    }

    /** A script needs nothing in place of this command. */
    public void omit() {
        omitted = true;
    }

    /** @param warning what a replay needs that cannot be written into the script */
    public void warn(String warning) {
        warnings.add(warning);
    }

    public void granted(long id) {
        lease = Optional.of(id);
    }

    /** The operator has answered a question, typed input or used an editor. */
    public void askedOperator() {
        asked = true;
    }

    public List<String> words() {
        return List.copyOf(words);
    }

    public List<Flag<?>> secretVariables() {
        return List.copyOf(secretVariables);
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public Optional<String> command() {
        return command;
    }

    public Optional<Long> lease() {
        return lease;
    }

    public boolean omitted() {
        return omitted;
    }

    /** Whether an answer is missing from a script, which has the words and the variables only if it is {@code completed}. */
    public boolean lacksAnswer(boolean completed) {
        return asked || (!completed && (answersInWords || !secretVariables.isEmpty()));
    }
}

package dev.quorate.testing;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.EndOfInputException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.LiveScreen;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.View;
import dev.quorate.kernel.output.ViewWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** A bound line whose output, notes and input are in memory, piped. */
public final class FakeInvocation implements Invocation {

    private final Values values;
    private final OutputFormat format;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final List<String> notes = new ArrayList<>();
    private final Deque<String> typed = new ArrayDeque<>();
    private boolean interactive;
    private boolean brief;
    private boolean dryRun;
    private boolean silent;
    private boolean assumeYes;
    private boolean redirected;

    public FakeInvocation(Values values, OutputFormat format) {
        this.values = values;
        this.format = format;
    }

    /** As with {@code --dry-run} on the line. */
    public FakeInvocation asDryRun() {
        dryRun = true;
        return this;
    }

    /** As with {@code --yes} on the line. */
    public FakeInvocation assumingYes() {
        assumeYes = true;
        return this;
    }

    /** A person types at a terminal. */
    public FakeInvocation atTerminal() {
        interactive = true;
        return this;
    }

    /** Notes go to a terminal too. */
    public FakeInvocation withBriefNotes() {
        brief = true;
        return atTerminal();
    }

    @Override
    public boolean showsReport() {
        return brief && format() == OutputFormat.AUTO;
    }

    @Override
    public boolean brief() {
        return brief;
    }

    @Override
    public Optional<Consumer<String>> statusRow() {
        return brief ? Optional.of(_ -> {}) : Optional.empty();
    }

    /** What standard input holds. */
    public FakeInvocation typing(String... lines) {
        typed.addAll(List.of(lines));
        return this;
    }

    /** When all lines are typed, the input stays open: a question waits until it is interrupted. */
    public FakeInvocation thenSilent() {
        silent = true;
        return this;
    }

    public String written() {
        return output.toString(StandardCharsets.UTF_8);
    }

    public List<String> notes() {
        return notes;
    }

    @Override
    public CommandSpec command() {
        return values.command();
    }

    @Override
    public <T> T get(Argument<T> argument) {
        return values.get(argument);
    }

    @Override
    public <T> T get(Flag<T> flag) {
        return values.get(flag);
    }

    @Override
    public boolean given(Flag<?> flag) {
        return values.given(flag);
    }

    @Override
    public boolean endsWithDashes() {
        return values.endsWithDashes();
    }

    @Override
    public List<String> wordsAfterDashes() {
        return values.wordsAfterDashes();
    }

    @Override
    public Values bind(List<CommandSpec> commands, List<String> words) {
        return Lines.bind(commands, words);
    }

    @Override
    public void print(View view) {
        new ViewWriter(output, Surface.PIPE).write(view, format);
    }

    @Override
    public OutputFormat format() {
        return format;
    }

    @Override
    public void note(String message) {
        notes.add(message);
    }

    @Override
    public Optional<LiveScreen> openScreen() {
        return Optional.empty();
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public InputStream input() {
        return new ByteArrayInputStream(String.join("\n", typed).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String readLine(String prompt) {
        while (silent && typed.isEmpty() && !Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
        if (typed.isEmpty()) {
            throw new EndOfInputException();
        }
        return typed.removeFirst();
    }

    @Override
    public char[] readSecret(String prompt) {
        if (typed.isEmpty()) {
            throw new EndOfInputException();
        }
        return readLine(prompt).toCharArray();
    }

    @Override
    public boolean interactive() {
        return interactive && !assumeYes;
    }

    @Override
    public boolean assumeYes() {
        return assumeYes;
    }

    @Override
    public boolean dryRun() {
        return dryRun;
    }

    @Override
    public boolean hex() {
        return false;
    }

    /** As if the line was typed at the prompt with {@code > FILE}. */
    public FakeInvocation redirected() {
        redirected = true;
        return atTerminal();
    }

    @Override
    public boolean redirectedAtPrompt() {
        return redirected;
    }
}

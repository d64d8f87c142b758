package dev.quorate.console.explain;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.trace.CommandTrace;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.run.CommandExecutor;
import dev.quorate.console.run.Questions;
import dev.quorate.console.run.Streams;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** The dry run of a line. It ends at the first change or question, and a line that only reads ends at its first result. */
final class TracedRun implements Questions {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private CommandTrace trace = new CommandTrace();
    private Optional<String> awaited = Optional.empty();
    private Optional<OperatorException> failure = Optional.empty();
    private volatile boolean stopped;

    private TracedRun() {}

    /** Runs nothing unless {@code parsed} {@linkplain #canTry can be tried}. */
    static TracedRun of(ParsedCommand parsed, CommandExecutor executor) {
        TracedRun run = new TracedRun();
        if (canTry(parsed)) {
            run.execute(parsed, executor);
        }
        return run;
    }

    /** Only commands that work on a cluster must support a dry run. The others may write local files or run other lines. */
    static boolean canTry(ParsedCommand parsed) {
        if (parsed.command().explainable()) {
            return true;
        }
        return !parsed.command().changesSession()
                && (parsed.command().answeredByMembers() || parsed.command().effect() != Effect.READS);
    }

    private void execute(ParsedCommand parsed, CommandExecutor executor) {
        SettingValues settings =
                parsed.settings().with(SettingName.DRY_RUN, "true").with(SettingName.YES, "true");
        OutputStream out = parsed.command().effectOf().apply(parsed) == Effect.READS ? new NoOutput() : printed;
        Streams streams = new Streams(
                new NoInput(), out, note -> printed.writeBytes(RawText.bytes(note + "\n")), Surface.PIPE, this);
        try (CommandTrace begun = CommandTrace.begin()) {
            trace = begun;
            executor.run(parsed.with(parsed.flags(), parsed.arguments(), settings), streams);
        } catch (OperatorException e) {
            failure = stopped || !trace.withheld().isEmpty() ? Optional.empty() : Optional.of(e);
        }
    }

    CommandTrace trace() {
        return trace;
    }

    /** What the dry run wrote, results and notes alike. */
    List<String> printed() {
        return RawText.of(printed.toByteArray()).lines().toList();
    }

    /** The input that the line waited for. */
    Optional<String> awaited() {
        return awaited;
    }

    /** @throws OperatorException if the line failed for a reason of its own */
    void requireSuccess() {
        if (failure.isPresent()) {
            throw failure.get().at("the dry run failed");
        }
    }

    @Override
    public boolean person() {
        return false;
    }

    @Override
    public String readLine(String prompt) {
        throw awaiting("lines of text, typed or read from standard input");
    }

    @Override
    public char[] readSecret(String prompt) {
        throw awaiting("a password or passphrase, typed without echo");
    }

    private OperatorException awaiting(String input) {
        awaited = Optional.of(input);
        return stop();
    }

    private OperatorException stop() {
        stopped = true;
        return OperatorException.of(ExitCode.ERROR, "the dry run stops here");
    }

    private final class NoInput extends InputStream {
        @Override
        public int read() {
            throw awaiting("standard input");
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            return read();
        }
    }

    private final class NoOutput extends OutputStream {
        @Override
        public void write(int one) {
            throw stop();
        }
    }
}

package dev.quorate.console.run;

import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.Pipeline.Target;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.output.Surface;
import java.io.OutputStream;

/** Where the output of one line goes: to the streams it was given, to a file, or to a command of the system's shell. */
interface OutputTarget {

    /** Runs the command of a line, which writes to {@code output}. */
    @FunctionalInterface
    interface Source {
        void run(Streams output) throws Exception;
    }

    /**
     * Runs {@code source} and waits until its output has been taken.
     *
     * @throws dev.quorate.base.failure.OperatorException before {@code source} runs, if its output cannot be taken
     */
    void take(Source source) throws Exception;

    static OutputTarget of(ParsedCommand parsed, Streams streams) {
        if (parsed.pipeline().target().isEmpty()) {
            return source -> source.run(streams);
        }
        return switch (parsed.pipeline().target().get()) {
            case Target.ToFile file -> new FileOutput(file, streams);
            case Target.Shell shell -> new ShellOutput(shell.text(), streams, importance(parsed));
        };
    }

    /**
     * For a line of a script that is a dry run as a whole: writes no file and starts no shell. Previews of changes are shown
     * instead, but data is not. A line that only reads for the shell is left out, because it may not end without its reader.
     */
    static OutputTarget ofDryRun(ParsedCommand parsed, Streams streams) {
        return switch (parsed.pipeline().target().orElse(null)) {
            case null -> of(parsed, streams);
            case Target.ToFile file ->
                source -> {
                    streams.error().line("dry run: not written: " + file.file());
                    source.run(
                            onlyReads(parsed)
                                    ? streams.writing(OutputStream.nullOutputStream(), Surface.PIPE)
                                    : streams);
                };
            case Target.Shell shell ->
                source -> {
                    streams.error().line("dry run: not run: | " + Secrecy.SHELL.shown(shell.text()));
                    if (!onlyReads(parsed)) {
                        source.run(streams);
                    }
                };
        };
    }

    private static boolean onlyReads(ParsedCommand parsed) {
        return importance(parsed) == ShellOutput.Importance.ENDS_WITH_READER
                && !parsed.command().changesSession();
    }

    private static ShellOutput.Importance importance(ParsedCommand parsed) {
        if (parsed.command().effectOf().apply(parsed) != Effect.READS) {
            return ShellOutput.Importance.COMPLETED;
        }
        return parsed.command().longRunning()
                ? ShellOutput.Importance.ENDS_AT_WRITE
                : ShellOutput.Importance.ENDS_WITH_READER;
    }
}

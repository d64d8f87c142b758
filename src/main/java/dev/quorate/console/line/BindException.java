package dev.quorate.console.line;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Position;
import org.jspecify.annotations.Nullable;

/** A line that is not a complete and valid command. Nothing was run. */
public final class BindException extends Exception {

    private final transient Finding fault;

    public BindException(Word word, String message, @Nullable String hint) {
        super(message);
        this.fault = Cursor.fault(new Position(word.line(), word.column()), message, hint);
    }

    public BindException(Word word, Failure failure) {
        this(word, failure.what(), failure.hint());
    }

    /** The error that caused {@code failure}, if it says which word is invalid, else one that refers to {@code word}. */
    public static BindException of(OperatorException failure, Word word) {
        return failure.getCause() instanceof BindException cause ? cause : new BindException(word, failure.failure());
    }

    public Finding fault() {
        return fault;
    }

    public OperatorException asFailure() {
        return fault.refusal(ExitCode.BAD_ARGUMENTS);
    }
}

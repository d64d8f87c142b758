package dev.quorate.console.line;

import dev.quorate.kernel.command.BadValueException;

/** The rules by which the text of a script is split into lines and words. */
public enum ScriptSyntax {
    /** Commands only: no operators, statements or files as values, and only <code>${name}</code> is a variable. */
    FIRST,
    CURRENT;

    private static final ScopedValue<ScriptSyntax> RUNNING = ScopedValue.newInstance();

    /** That of the script which is running, so that it also applies to the scripts which that one runs. */
    static ScriptSyntax inherited() {
        return RUNNING.orElse(CURRENT);
    }

    static ScriptSyntax parse(String word) throws BadValueException {
        return switch (word) {
            case "1" -> FIRST;
            case "2" -> CURRENT;
            default -> throw new BadValueException("must be 1 or 2");
        };
    }

    /** Calls {@code script}, which runs lines of this syntax. */
    public <T> T during(ScopedValue.CallableOp<T, Exception> script) throws Exception {
        return ScopedValue.where(RUNNING, this).call(script);
    }

    public Lexed lex(String source, ScriptVariables variables) {
        return this == FIRST ? FirstSyntaxLexer.lex(source, variables) : Lexer.lex(source, variables);
    }
}

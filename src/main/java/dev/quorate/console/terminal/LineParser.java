package dev.quorate.console.terminal;

import dev.quorate.console.completion.TypedLine;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.script.PromptStatements;
import java.util.List;
import java.util.Optional;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.Parser;
import org.jline.reader.SyntaxError;
import org.jspecify.annotations.Nullable;

/** Makes the line reader parse lines as the lexer does: whether a line is complete, and which word the cursor is in. */
record LineParser(Fence fence) implements Parser {

    /**
     * A line with its cursor.
     *
     * @param typed the line up to the cursor; {@code null} if there is nothing to complete
     */
    record Line(String line, int cursor, @Nullable TypedLine typed) implements CompletingParsedLine {

        @Override
        public String word() {
            return typed == null ? "" : typed.typed();
        }

        @Override
        public int wordCursor() {
            return word().length();
        }

        @Override
        public int wordIndex() {
            return typed == null ? 0 : typed.before().size();
        }

        /** Not used: proposals are made from {@link #typed}. */
        @Override
        public List<String> words() {
            return List.of(word());
        }

        @Override
        public CharSequence escape(CharSequence candidate, boolean complete) {
            return typed == null ? candidate : typed.written(candidate.toString(), complete);
        }

        @Override
        public int rawWordCursor() {
            return typed == null ? 0 : cursor - typed.start();
        }

        /** Only the text to the left of the cursor is replaced. */
        @Override
        public int rawWordLength() {
            return rawWordCursor();
        }
    }

    @Override
    public Line parse(String line, int cursor, ParseContext context) throws SyntaxError {
        if (context == ParseContext.ACCEPT_LINE) {
            if (fence.guard(() -> isUnfinished(Lexer.lex(line)), false)) {
                throw new EOFError(-1, -1, "unfinished");
            }
        }
        if (context != ParseContext.COMPLETE) {
            return new Line(line, cursor, null);
        }
        @Nullable
        TypedLine typed = fence.guard(() -> TypedLine.of(line.substring(0, cursor)), Optional.<TypedLine>empty())
                .orElse(null);
        return new Line(line, cursor, typed);
    }

    /** Whether more lines must follow: a quote is open, or a block has no {@code end} yet. */
    static boolean isUnfinished(Lexed typed) {
        return typed.unfinished().isPresent() || PromptStatements.leaveBlockOpen(typed.lines());
    }
}

package dev.quorate.console.completion;

import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.shell.core.command.completion.CompletionContext;

/** The context of Tab at the prompt, which also knows the quotes and pipes of the line. */
public final class LineContext extends CompletionContext {

    private final TypedLine line;

    public LineContext(TypedLine line) {
        super(
                Stream.concat(line.before().stream().map(Word::text), Stream.of(line.typed()))
                        .toList(),
                line.before().size(),
                line.typed().length(),
                null,
                null);
        this.line = line;
    }

    /** The line of {@code context}. The words of any other context, such as a shell's, are taken literally. */
    static TypedLine lineOf(CompletionContext context) {
        if (context instanceof LineContext typed) {
            return typed.line;
        }
        List<String> before = context.getWords().subList(0, context.getWordIndex());
        String begun = Objects.requireNonNullElse(context.currentWordUpToCursor(), "");
        return new TypedLine(SourceText.ofArguments(before).words(), begun, 0, (char) 0, Optional.empty());
    }
}

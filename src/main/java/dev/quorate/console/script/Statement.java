package dev.quorate.console.script;

import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import java.util.List;
import java.util.stream.Stream;

/** A statement of a script: a command, or one of the script's own words with the block that follows it. */
public sealed interface Statement {

    /** The line it begins with. */
    SourceText source();

    /** Runs a command. */
    record Command(SourceText source) implements Statement {}

    /** {@code let NAME = VALUE}. */
    record Let(SourceText source, String name, Value value) implements Statement {}

    /** {@code if CONDITION … else … end}. An {@code else if} is a statement in {@code otherwise}. */
    record If(SourceText source, List<Word> condition, List<Statement> then, List<Statement> otherwise)
            implements Statement {
        public If {
            condition = List.copyOf(condition);
            then = List.copyOf(then);
            otherwise = List.copyOf(otherwise);
        }
    }

    /** {@code for NAME in WORDS … end}. */
    record For(SourceText source, String name, List<Word> words, List<Statement> body) implements Statement {
        public For {
            words = List.copyOf(words);
            body = List.copyOf(body);
        }

        /** Whether it goes through the members of the cluster: {@code for NAME in members}. */
        boolean overMembers() {
            return words.size() == 1 && Keyword.isWord(words.getFirst(), "members");
        }

        /** The values of {@code words}, in which no variable is open. That of a variable is taken line by line. */
        static List<String> values(List<Word> words) {
            return words.stream()
                    .flatMap(word ->
                            word.data() ? word.text().lines().filter(line -> !line.isBlank()) : Stream.of(word.text()))
                    .toList();
        }
    }

    /** {@code on-error continue}, {@code stop}, or a line to run before the script ends. */
    record OnError(SourceText source, Reaction reaction) implements Statement {}

    /** {@code include FILE}: runs the statements of a file as if they were here. */
    record Include(SourceText source, Script script) implements Statement {}

    /** What a variable is set to. */
    sealed interface Value {

        /** A text or a number. */
        record Text(Word word) implements Value {}

        /** A value of the cluster, such as {@code revision}. */
        record OfCluster(Word word) implements Value {}

        /** What a line prints. */
        record Answer(SourceText line) implements Value {}
    }

    /** What happens after a line has failed. */
    sealed interface Reaction {

        /** The script ends. */
        record Stop() implements Reaction {}

        /** The script continues, and fails at its end. */
        record Continue() implements Reaction {}

        /** A line runs, then the script ends. */
        record Run(SourceText line) implements Reaction {}
    }
}

package dev.quorate.console.condition;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.output.Quoting;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** One side of a comparison. */
sealed interface Operand {

    String value(Evidence evidence) throws InterruptedException;

    /** Whether its value may be a whole number, as far as is known before it runs. */
    boolean maybeNumber();

    /** A text that is written in the condition, or the value of a variable. */
    record Text(Word word) implements Operand {

        private static final int MAX_SHOWN_LENGTH = 60;

        /** The text of {@code word}. The value of a variable is shortened if it is long. */
        static String shown(Word word) {
            String text = word.text();
            return word.data() ? Excerpt.of(text, MAX_SHOWN_LENGTH) : text;
        }

        @Override
        public String value(Evidence evidence) {
            if (word.data()) {
                evidence.add("the variable is " + Quoting.of(shown(word)));
            }
            return word.text();
        }

        @Override
        public boolean maybeNumber() {
            return word.isOpen() || ValueComparison.isNumber(word.text());
        }
    }

    /** A value that the cluster is asked for. */
    enum ClusterValue implements Operand {
        LEADER,
        REVISION,
        MEMBERS;

        static Optional<ClusterValue> of(Word word) {
            return Arrays.stream(values())
                    .filter(value -> !word.quoted() && value.toString().equals(word.text()))
                    .findFirst();
        }

        @Override
        public String value(Evidence evidence) throws InterruptedException {
            String value = read(evidence.facts());
            evidence.add(this + " is " + (value.isEmpty() ? "unknown" : value));
            return value;
        }

        String read(ClusterFacts facts) throws InterruptedException {
            return switch (this) {
                case LEADER -> facts.health().leader().orElse("");
                case REVISION -> String.valueOf(facts.revision());
                case MEMBERS -> String.valueOf(facts.members().size());
            };
        }

        @Override
        public boolean maybeNumber() {
            return this != LEADER;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}

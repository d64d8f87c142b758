package dev.quorate.console.condition;

import dev.quorate.console.condition.Operand.ClusterValue;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.ValueTypes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads a condition. {@code not} binds tighter than {@code and}, which binds tighter than {@code or}. Only words without
 * quotes have a meaning here; the value of a variable is always a text.
 */
final class ConditionParser {

    private static final String CONDITIONS =
            "the valid conditions are healthy, quorum, exists KEY, leader == NAME, revision >= N,"
                    + " members == N, $name == 'text'";

    /** Each operator nests the condition one level deeper. */
    private static final int MAX_WORDS = 1_000;

    private final List<Word> words;
    private int next;

    private ConditionParser(List<Word> words) throws BindException {
        if (words.size() > MAX_WORDS) {
            throw new BindException(
                    words.get(MAX_WORDS), "a condition can have at most 1,000 words", "split the condition");
        }
        this.words = words;
    }

    /** Reads {@code words}, at least one, all of which are the condition. */
    static Condition parse(List<Word> words) throws BindException {
        ConditionParser parser = new ConditionParser(words);
        Condition condition = parser.either();
        if (parser.next < words.size()) {
            throw parser.surplus();
        }
        return condition;
    }

    /** Reads {@code words}, which may end with the time to wait. */
    static TimedCondition parseTimed(List<Word> words) throws BindException {
        ConditionParser parser = new ConditionParser(words);
        Condition condition = parser.either();
        if (parser.next == words.size()) {
            return new TimedCondition(condition, TimedCondition.DEFAULT);
        }
        Duration limit = parser.duration();
        if (parser.next < words.size()) {
            throw parser.surplus();
        }
        return new TimedCondition(condition, limit);
    }

    private BindException surplus() {
        return new BindException(
                words.get(next),
                "unexpected word \"" + words.get(next).text() + "\"",
                "join conditions with \"and\" or \"or\"");
    }

    private Duration duration() throws BindException {
        Word word = words.get(next);
        if (word.isOpen()) {
            next++;
            return TimedCondition.DEFAULT;
        }
        try {
            Duration limit = ValueTypes.DURATION.parse(word.text());
            next++;
            return limit;
        } catch (BadValueException e) {
            throw surplus();
        }
    }

    private Condition either() throws BindException {
        Condition condition = both();
        while (takes("or")) {
            condition = new Condition.Or(condition, both());
        }
        return condition;
    }

    private Condition both() throws BindException {
        Condition condition = single();
        while (takes("and")) {
            condition = new Condition.And(condition, single());
        }
        return condition;
    }

    private Condition single() throws BindException {
        if (takes("not")) {
            return new Condition.Not(single());
        }
        if (takes("healthy")) {
            return new Condition.Healthy();
        }
        if (takes("quorum")) {
            return new Condition.HasQuorum();
        }
        if (takes("exists")) {
            return new Condition.Exists(take("exists needs a key"));
        }
        return comparison();
    }

    private Condition comparison() throws BindException {
        Word word = take("a condition is missing");
        Operand left = left(word);
        if (left == ClusterValue.REVISION && next < words.size() && isNumber(words.get(next))) {
            return new Condition.Compares(left, ValueComparison.AT_LEAST, new Operand.Text(words.get(next++)));
        }
        Word symbol = take("a comparison operator such as == is missing");
        ValueComparison comparison = ValueComparison.of(symbol)
                .orElseThrow(() -> new BindException(
                        symbol,
                        "\"" + symbol.text() + "\" is not a comparison operator",
                        "use one of == != >= <= > <"));
        Word other = take("a value is missing after " + comparison);
        Operand right = ClusterValue.of(other).<Operand>map(value -> value).orElseGet(() -> new Operand.Text(other));
        requireNumbers(word, left, comparison, right);
        requireNumbers(other, right, comparison, left);
        return new Condition.Compares(left, comparison, right);
    }

    private static boolean isNumber(Word word) {
        return word.isOpen() || ValueComparison.isNumber(word.text());
    }

    private static Operand left(Word word) throws BindException {
        Optional<ClusterValue> value = ClusterValue.of(word);
        if (value.isPresent()) {
            return value.get();
        }
        if (!word.quoted() && !ValueComparison.isNumber(word.text())) {
            throw new BindException(word, "unknown condition \"" + word.text() + "\"", CONDITIONS);
        }
        return new Operand.Text(word);
    }

    /** Refuses {@code operand} if it cannot be a number although it is compared as one. */
    private static void requireNumbers(Word word, Operand operand, ValueComparison comparison, Operand other)
            throws BindException {
        boolean number = comparison.ordersNumbers() || other instanceof ClusterValue && other.maybeNumber();
        if (number && !operand.maybeNumber()) {
            throw new BindException(
                    word, "\"" + word.text() + "\" is not an integer, which " + comparison + " requires here", null);
        }
    }

    private boolean takes(String keyword) {
        boolean found = next < words.size()
                && !words.get(next).quoted()
                && words.get(next).text().equals(keyword);
        next += found ? 1 : 0;
        return found;
    }

    private Word take(String missing) throws BindException {
        if (next == words.size()) {
            throw new BindException(words.getLast(), missing, CONDITIONS);
        }
        return words.get(next++);
    }
}

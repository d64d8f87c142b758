package dev.quorate.console.condition;

import dev.quorate.console.line.Word;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** How two values are compared: whole numbers by their size, anything else only for equality. */
enum ValueComparison {
    EQUAL("==", order -> order == 0),
    DIFFERENT("!=", order -> order != 0),
    AT_LEAST(">=", order -> order >= 0),
    AT_MOST("<=", order -> order <= 0),
    MORE(">", order -> order > 0),
    LESS("<", order -> order < 0);

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}");

    private final String symbol;
    private final IntPredicate holds;

    ValueComparison(String symbol, IntPredicate holds) {
        this.symbol = symbol;
        this.holds = holds;
    }

    static Optional<ValueComparison> of(Word word) {
        return Arrays.stream(values())
                .filter(each -> !word.quoted() && each.symbol.equals(word.text()))
                .findFirst();
    }

    static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    /** Whether it needs numbers on both sides. */
    boolean ordersNumbers() {
        return this != EQUAL && this != DIFFERENT;
    }

    boolean holds(String left, String right) {
        if (isNumber(left) && isNumber(right)) {
            return holds.test(new BigInteger(left).compareTo(new BigInteger(right)));
        }
        return holds.test(left.equals(right) ? 0 : 1);
    }

    @Override
    public String toString() {
        return symbol;
    }
}

package dev.quorate.kernel.output.filter;

import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Tree;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A comparison of a cell with a value. */
public enum Comparison {
    EQUAL("=", order -> order == 0),
    UNEQUAL("!=", order -> order != 0),
    LESS("<", order -> order < 0),
    AT_MOST("<=", order -> order <= 0),
    GREATER(">", order -> order > 0),
    AT_LEAST(">=", order -> order >= 0),
    MATCHES("~", order -> true),
    DIFFERS("!~", order -> false);

    private final String symbol;
    private final IntPredicate holds;

    Comparison(String symbol, IntPredicate holds) {
        this.symbol = symbol;
        this.holds = holds;
    }

    public static Optional<Comparison> of(String symbol) {
        String written = symbol.equals("==") ? "=" : symbol;
        return Arrays.stream(values()).filter(one -> one.symbol.equals(written)).findFirst();
    }

    public static String symbols() {
        return Arrays.stream(values()).map(one -> one.symbol).collect(Collectors.joining(" "));
    }

    /**
     * Tests cells against {@code value}, which for {@code ~} and {@code !~} is a regular expression.
     *
     * @throws java.util.regex.PatternSyntaxException if it is not one
     */
    public Predicate<Cell> with(String value) {
        return switch (this) {
            case MATCHES -> matching(Pattern.compile(value));
            case DIFFERS -> matching(Pattern.compile(value)).negate();
            case EQUAL, UNEQUAL, LESS, AT_MOST, GREATER, AT_LEAST -> cell -> holds(cell, value);
        };
    }

    private static Predicate<Cell> matching(Pattern pattern) {
        return cell -> pattern.matcher(cell.text()).find();
    }

    /** An absent value is neither more nor less than another. */
    private boolean holds(Cell cell, String value) {
        boolean unordered = cell.value() instanceof Tree.Null && this != EQUAL && this != UNEQUAL;
        return !unordered && holds.test(CellOrder.compareTyped(cell, value));
    }
}

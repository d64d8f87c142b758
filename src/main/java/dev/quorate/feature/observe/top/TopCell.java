package dev.quorate.feature.observe.top;

import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Tree;
import java.util.Locale;
import java.util.Optional;

/**
 * What a column shows of one member.
 *
 * @param order for sorting
 */
record TopCell(Cell cell, double order, Emphasis emphasis) {

    /** For a value that is not known. Sorted after all others. */
    static final TopCell UNKNOWN = new TopCell(Cell.NONE.shownAs("-"), Double.NEGATIVE_INFINITY, Emphasis.FAINT);

    /** From which value on a cell is shown as a warning, and from which as a problem. */
    record Limits(double warning, double bad) {
        static final Limits NONE = new Limits(Double.MAX_VALUE, Double.MAX_VALUE);

        Emphasis of(double value) {
            if (value >= bad) {
                return Emphasis.BAD;
            }
            return value >= warning ? Emphasis.WARNING : Emphasis.NONE;
        }
    }

    private TopCell(String text, double value, Emphasis emphasis) {
        this(new Cell(text, Double.isFinite(value) ? Tree.of(value) : new Tree.Null()), value, emphasis);
    }

    String text() {
        return cell.text();
    }

    static TopCell seconds(Optional<Double> seconds, Limits limits) {
        return seconds.map(value -> new TopCell(seconds(value), value, limits.of(value)))
                .orElse(UNKNOWN);
    }

    /** A duration in at most six characters: {@code 0.4 ms}, {@code 12 ms}, {@code 1.2 s}. */
    static String seconds(double seconds) {
        double milliseconds = seconds * 1000;
        if (milliseconds >= 999.5) {
            return String.format(Locale.ROOT, "%.1f s", seconds);
        }
        return String.format(Locale.ROOT, milliseconds < 9.95 ? "%.1f ms" : "%.0f ms", milliseconds);
    }

    static TopCell number(Optional<? extends Number> number, Limits limits) {
        return number.map(value ->
                        new TopCell(number(value.doubleValue()), value.doubleValue(), limits.of(value.doubleValue())))
                .orElse(UNKNOWN);
    }

    /** A number in at most five characters: {@code 0.3}, {@code 42}, {@code 9999}, {@code 12k}, {@code 1.5M}. */
    static String number(double number) {
        if (number >= 9_999_500) {
            return String.format(Locale.ROOT, "%.0fM", number / 1e6);
        }
        if (number >= 999_500) {
            return String.format(Locale.ROOT, "%.1fM", number / 1e6);
        }
        if (number >= 9_999.5) {
            return String.format(Locale.ROOT, "%.0fk", number / 1e3);
        }
        boolean whole = number >= 9.95 || number == Math.rint(number);
        return String.format(Locale.ROOT, whole ? "%.0f" : "%.1f", number);
    }

    static TopCell bytes(Optional<Long> bytes) {
        return bytes.map(value -> new TopCell(ByteSize.text(value), value, Emphasis.NONE))
                .orElse(UNKNOWN);
    }

    static TopCell percent(Optional<Double> share, Limits limits) {
        return share.map(value -> new TopCell(
                        Cell.of(Math.round(100 * value)).shownAs(Math.round(100 * value) + "%"),
                        value,
                        limits.of(value)))
                .orElse(UNKNOWN);
    }
}

package dev.quorate.kernel.output.filter;

import dev.quorate.base.time.GoDuration;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Tree;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Orders cells by what they mean: numbers, sizes ({@code 25 MB}), percentages and durations ({@code 1m30s}, in seconds) by
 * their amount, and before all other text.
 */
final class CellOrder implements Comparator<String> {

    static final CellOrder INSTANCE = new CellOrder();

    private static final Pattern AMOUNT = Pattern.compile("([+-]?\\d{1,30}(?:\\.\\d{1,30})?) ?(%|[kKMGTPE]?i?B|d)?");
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d");
    private static final String PREFIXES = "kMGTPE";
    private static final Map<String, Integer> OTHERS = Map.of("", 1, "%", 1, "B", 1, "d", 86_400);

    private CellOrder() {}

    @Override
    public int compare(String one, String other) {
        Optional<BigDecimal> left = amount(one);
        Optional<BigDecimal> right = amount(other);
        if (left.isPresent() && right.isPresent()) {
            return left.get().compareTo(right.get());
        }
        if (left.isPresent() || right.isPresent()) {
            return left.isPresent() ? -1 : 1;
        }
        return compareText(one, other);
    }

    /**
     * Compares {@code cell} with a {@code value} that the operator typed. Versions are never amounts: {@code 3.5.9} is less
     * than {@code 3.6}.
     */
    static int compareTyped(Cell typed, String value) {
        String cell = value.matches("[+-]?[\\d.]+") ? exact(typed) : typed.text();
        boolean versions =
                VERSION.matcher(cell).lookingAt() || VERSION.matcher(value).lookingAt();
        return versions ? compareText(cell, value) : INSTANCE.compare(cell, value);
    }

    /** The number of {@code cell}, which its text may round or word, or else its text. */
    static String exact(Cell cell) {
        return cell.value() instanceof Tree.Number(Number number)
                ? new BigDecimal(number.toString()).toPlainString()
                : cell.text();
    }

    /** Compares text, and the numbers in it by their amount: {@code 3.5.9} comes before {@code 3.5.10}. */
    private static int compareText(String one, String other) {
        int begin = 0;
        while (begin < Math.min(one.length(), other.length()) && one.charAt(begin) == other.charAt(begin)) {
            begin++;
        }
        while (begin > 0 && isDigit(one, begin - 1)) {
            begin--;
        }
        int end = endOfNumber(one, begin);
        int otherEnd = endOfNumber(other, begin);
        boolean numbers = end > begin && otherEnd > begin;
        return numbers && end != otherEnd ? Integer.compare(end, otherEnd) : one.compareTo(other);
    }

    private static int endOfNumber(String text, int begin) {
        int end = begin;
        while (end < text.length() && isDigit(text, end)) {
            end++;
        }
        return end;
    }

    private static boolean isDigit(String text, int index) {
        return text.charAt(index) >= '0' && text.charAt(index) <= '9';
    }

    private static Optional<BigDecimal> amount(String cell) {
        Matcher amount = AMOUNT.matcher(cell);
        if (amount.matches()) {
            String unit = Optional.ofNullable(amount.group(2)).orElse("");
            return Optional.of(new BigDecimal(amount.group(1)).multiply(factor(unit)));
        }
        return GoDuration.parse(cell.replace(" ", ""))
                .map(length -> BigDecimal.valueOf(length.toNanos()).movePointLeft(9));
    }

    private static BigDecimal factor(String unit) {
        Integer other = OTHERS.get(unit);
        if (other != null) {
            return BigDecimal.valueOf(other);
        }
        int power = PREFIXES.indexOf(unit.replace('K', 'k').charAt(0)) + 1;
        return BigDecimal.valueOf(unit.contains("i") ? 1024 : 1000).pow(power);
    }
}

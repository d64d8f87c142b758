package dev.quorate.model.nodeconfig;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Whole numbers as Go reads them in flags, variables and YAML: {@code 4096}, {@code 0x1000}, {@code 4_096}. */
final class WholeNumber {

    private static final Pattern NUMBER = Pattern.compile("([-+]?)(0[xX]_?(?<hexadecimal>\\p{XDigit}+(_\\p{XDigit}+)*)"
            + "|0[bB]_?(?<binary>[01]+(_[01]+)*)|0[oO]?_?(?<octal>[0-7]+(_[0-7]+)*)|(?<decimal>0|[1-9]\\d*(_\\d+)*))");
    private static final int MAX_LENGTH = 400;
    private static final int BITS = 64;

    private WholeNumber() {}

    /** An unsigned number of up to 64 bits, written without a sign. */
    static Optional<BigInteger> unsigned(String text) {
        return parse(text)
                .filter(number -> !text.startsWith("-") && !text.startsWith("+") && number.bitLength() <= BITS);
    }

    /** A signed number of up to 64 bits. */
    static Optional<BigInteger> signed(String text) {
        return parse(text).filter(number -> number.bitLength() < BITS);
    }

    /** A number of any size; empty if {@code text} is not a whole number. */
    static Optional<BigInteger> parse(String text) {
        Matcher number = NUMBER.matcher(text);
        if (text.length() > MAX_LENGTH || !number.matches()) {
            return Optional.empty();
        }
        String sign = number.group(1);
        return digits(number, "hexadecimal", 16, sign)
                .or(() -> digits(number, "binary", 2, sign))
                .or(() -> digits(number, "octal", 8, sign))
                .or(() -> digits(number, "decimal", 10, sign));
    }

    private static Optional<BigInteger> digits(Matcher number, String group, int radix, String sign) {
        return Optional.ofNullable(number.group(group))
                .map(digits -> new BigInteger(sign + digits.replace("_", "").toLowerCase(Locale.ROOT), radix));
    }
}

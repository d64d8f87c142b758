package dev.quorate.model.nodeconfig;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A single value as etcd's YAML library (go-yaml 2, YAML 1.1) reads it.
 *
 * @param text the value as written, without quotes
 * @param quoted whether quotes, block style or a tag make it text
 */
record YamlScalar(String text, boolean quoted) {

    /** The type that the library gives the value. */
    enum Kind {
        NOTHING,
        TRUTH,
        NUMBER,
        /** Infinity or NaN, which JSON does not have. */
        ENDLESS,
        TEXT
    }

    private static final Set<String> NOTHING = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> YES =
            Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final Set<String> NO =
            Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d{1,3})?");
    private static final Pattern ENDLESS = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final int MAX_NUMBER_LENGTH = 400;

    Kind kind() {
        if (quoted) {
            return Kind.TEXT;
        }
        if (NOTHING.contains(text)) {
            return Kind.NOTHING;
        }
        if (YES.contains(text) || NO.contains(text)) {
            return Kind.TRUTH;
        }
        if (ENDLESS.matcher(text).matches()) {
            return Kind.ENDLESS;
        }
        return isNumber() ? Kind.NUMBER : Kind.TEXT;
    }

    private boolean isNumber() {
        return text.length() < MAX_NUMBER_LENGTH
                && !text.startsWith("_")
                && (WholeNumber.parse(digits()).isPresent() || isDecimal());
    }

    private boolean isDecimal() {
        return DECIMAL.matcher(digits()).matches() && Double.isFinite(Double.parseDouble(digits()));
    }

    /** The text without the underscores that are allowed between digits, though not after a leading decimal point. */
    private String digits() {
        return text.startsWith(".") ? text : text.replace("_", "");
    }

    boolean isYes() {
        return YES.contains(text);
    }

    /** The value as a whole number; empty if it is not one. */
    Optional<BigInteger> whole() {
        return WholeNumber.parse(digits()).or(() -> isDecimal() ? exact(digits()) : Optional.empty());
    }

    private static Optional<BigInteger> exact(String decimal) {
        try {
            return Optional.of(new BigDecimal(decimal).toBigIntegerExact());
        } catch (ArithmeticException e) {
            return Optional.empty();
        }
    }
}

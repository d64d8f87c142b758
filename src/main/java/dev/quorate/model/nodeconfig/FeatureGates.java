package dev.quorate.model.nodeconfig;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The value of {@code feature-gates}, such as {@code InitialCorruptCheck=true,LeaseCheckpoint=false}. */
final class FeatureGates {

    private static final Pattern TEXT = Pattern.compile("(\\w+=(true|false))(,\\w+=(true|false))*");

    private FeatureGates() {}

    static boolean isValid(String text) {
        return TEXT.matcher(text).matches();
    }

    /** The value of each gate by its name; {@code text} must be valid. */
    static Map<String, String> parse(String text) {
        Map<String, String> gates = new LinkedHashMap<>();
        for (String each : text.split(",")) {
            gates.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
        }
        return gates;
    }

    static String format(Map<String, String> gates) {
        return gates.entrySet().stream()
                .map(gate -> gate.getKey() + "=" + gate.getValue())
                .collect(Collectors.joining(","));
    }
}

package dev.quorate.model.nodeconfig;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a file of {@code NAME=value} lines that systemd's {@code EnvironmentFile=} and a POSIX shell read the same way. */
final class EnvironmentConfiguration {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@%+-]*");
    private static final Pattern SPECIAL = Pattern.compile("[\"\\\\$`]");

    private EnvironmentConfiguration() {}

    static String of(NodeSettings settings) {
        return settings.values().entrySet().stream()
                .map(entry -> entry.getKey().variable() + "=" + quote(entry.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    private static String quote(String value) {
        if (PLAIN.matcher(value).matches()) {
            return value;
        }
        return "\"" + SPECIAL.matcher(value).replaceAll("\\\\$0") + "\"";
    }
}

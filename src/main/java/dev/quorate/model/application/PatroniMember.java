package dev.quorate.model.application;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A running node of Patroni, as its key below {@code members/} describes it.
 *
 * @param name text from outside
 * @param version of Patroni, as three numbers; empty if the key has none
 */
public record PatroniMember(String name, String version) {

    /** The first release of each series that logs in before it lists etcd's members (Patroni's PR 3580). */
    public static final String FIXED = "4.1.1 or newer (in older series, at least 4.0.8 or 3.3.9)";

    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

    public static PatroniMember of(KeyValue key) {
        String path = key.key().word();
        Matcher version = VERSION.matcher(versionIn(key.value().text()));
        return new PatroniMember(path.substring(path.lastIndexOf('/') + 1), version.lookingAt() ? version.group() : "");
    }

    private static String versionIn(String json) {
        try {
            return JsonReader.values(json, _ -> OperatorException.of(ExitCode.ERROR, "the value is not JSON")).stream()
                    .findFirst()
                    .map(value -> value.text("version"))
                    .orElse("");
        } catch (OperatorException _) {
            return "";
        }
    }

    /** Whether it is known to be older than {@link #FIXED}. */
    public boolean isOld() {
        Matcher numbers = VERSION.matcher(version);
        if (!numbers.matches()) {
            return false;
        }
        int patch = Integer.parseInt(numbers.group(3));
        return switch (numbers.group(1) + "." + numbers.group(2)) {
            case "3.3" -> patch < 9;
            case "4.0" -> patch < 8;
            case "4.1" -> patch < 1;
            default -> Integer.parseInt(numbers.group(1)) < 4;
        };
    }
}

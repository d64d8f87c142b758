package dev.quorate.session.audit;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes what looks like a secret from an error of etcd before it is shown to the operator: logins in URLs, and the value of a
 * variable or flag whose name suggests a secret. That is a guess. What is meant for others goes through {@link HarmlessText}.
 */
public final class SecretLines {

    /** A name before a value, anywhere in a line: {@code Environment="ETCD_PASSWORD=x"}, {@code --password x}. */
    private static final Pattern NAME = Pattern.compile("(?<![\\w.-])([\\w.-]++)[\"']?(\\s*[=:,]\\s*|\\s+)(?=\\S)");

    private static final Pattern LOGIN = Pattern.compile("://[^/\\s@\"']+@");

    /** After an open quote, a value has the following lines of its file, which Go prints with escaped line breaks. */
    private static final Pattern FURTHER_LINES = Pattern.compile("\\\\++n(?:.*\\\\n)?(?:[^\"=]*+=.*)?");

    private static final String REMOVED = "(removed)";

    private SecretLines() {}

    /** For an error that is quoted. There, a colon is followed by a reason and not by a value. */
    public static String removedFromError(String error) {
        String first =
                error.contains("=") ? FURTHER_LINES.matcher(error).replaceFirst(" (further lines removed)") : error;
        return removedFrom(first);
    }

    private static String removedFrom(String line) {
        String open = LOGIN.matcher(line).replaceAll("://" + REMOVED + "@");
        Matcher name = NAME.matcher(open);
        while (name.find()) {
            if (isSecret(name.group(1))
                    && (name.group(2).strip().equals("=")
                            || (name.group(2).isBlank() && name.group(1).startsWith("-")))) {
                return open.substring(0, name.end()) + REMOVED;
            }
        }
        return open;
    }

    /** The token of a cluster protects nothing, and two clusters with the same one are worth knowing about. */
    private static boolean isSecret(String name) {
        return SecretRule.DEFAULT.hides(name)
                && !name.toLowerCase(Locale.ROOT).replace('_', '-').endsWith("initial-cluster-token");
    }
}

package dev.quorate.model.nodeconfig;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One value that one source gives a setting of a member.
 *
 * @param setting an option under its newest name, a feature gate, or a variable that Go reads
 * @param source such as {@code flag}, a variable or a file
 * @param value without secrets
 * @param reason why it has no effect; empty if it has
 */
public record SettingEntry(String setting, String source, String value, Status status, String reason) {

    private static final Pattern SECRET =
            Pattern.compile("(?i).*(passw|secret|cluster.token).*|discovery(-token|-user)?");
    private static final Pattern USER_IN_URL = Pattern.compile("(?s)^((?:\\w+://)?).*@");
    private static final Pattern PATH = Pattern.compile("[^,=]*/[^,]*");
    private static final Pattern BINARY_SIZE = Pattern.compile("(\\d{1,6})([KMGT])iB");

    /** Names, addresses and paths, and what etcd reads only at its first start. */
    private static final Pattern PER_MEMBER = Pattern.compile(
            "name|initial-(cluster|advertise).*|discovery.*|force-new-cluster"
                    + "|.*-(dir|urls|file|allowed-\\w+|tracing-address|instance-id)|log-outputs|host-whitelist|cors|\\w+_PROXY");

    public enum Status {
        IN_EFFECT,
        /** etcd reads only its configuration file. */
        IGNORED,
        /** etcd has no setting of that name. */
        UNKNOWN,
        OVERRIDDEN,
        /** The process has another value than the next one will have. */
        PENDING,
        /** In a file that was changed after the process had read it. */
        UNCONFIRMED
    }

    public SettingEntry {
        value = SECRET.matcher(setting).matches() || SECRET.matcher(source).matches()
                ? "***"
                : USER_IN_URL.matcher(value).replaceFirst("$1***@");
    }

    /** Whether {@code value} of {@code setting} is a secret, or a URL with a login. */
    public static boolean hasSecret(String setting, String value) {
        return SECRET.matcher(setting).matches() || value.matches(".*://[^/]*@.*");
    }

    public static SettingEntry inEffect(String setting, String source, String value) {
        return new SettingEntry(setting, source, value, Status.IN_EFFECT, "");
    }

    public SettingEntry with(Status other, String why) {
        return new SettingEntry(setting, source, value, other, why);
    }

    /** Whether the members of a cluster are expected to have the same value. */
    public boolean isShared() {
        return !PER_MEMBER.matcher(setting).matches();
    }

    /** Whether the two mean the same. Paths within a shared value, as in {@code auth-token}, may differ. */
    public boolean sameValue(String other) {
        return meaning(value).equals(meaning(other));
    }

    private Object meaning(String text) {
        Matcher size = BINARY_SIZE.matcher(text);
        if (size.matches()) {
            return Long.toString(Long.parseLong(size.group(1)) << (10 + 10 * "KMGT".indexOf(size.group(2))));
        }
        String plain = isShared() ? PATH.matcher(text).replaceAll("") : text;
        return Setting.ofFlag(setting).map(option -> option.meaning(plain)).orElse(plain);
    }

    /** {@code 5000 (flag)}. */
    public String text() {
        return "%s (%s)".formatted(value.isEmpty() ? "not set" : value, source);
    }

    /** {@code election-timeout=5000 (flag), …}. */
    public static String list(List<SettingEntry> entries) {
        return entries.stream().map(entry -> entry.setting + "=" + entry.text()).collect(Collectors.joining(", "));
    }
}

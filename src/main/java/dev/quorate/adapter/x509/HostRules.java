package dev.quorate.adapter.x509;

import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares names in certificates with hosts as Go does ({@code x509.Certificate.VerifyHostname}), because etcd and etcdctl are
 * written in Go: an IP address is compared only with IP addresses, any other host only with DNS names.
 */
public final class HostRules {

    private static final Pattern IPV4 = Pattern.compile("((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]*");

    private HostRules() {}

    /** Whether a certificate with {@code name} is valid for {@code host}, which may be an IP address in brackets. */
    public static boolean covers(AlternativeName name, String host) {
        Optional<InetAddress> address = addressOfHost(host);
        return switch (name.kind()) {
            case IP -> address.isPresent() && address.equals(address(name.value()));
            case DNS -> address.isEmpty() && coversName(name.value(), host);
            case URI, EMAIL -> false;
        };
    }

    /** Whether clients treat {@code host} as an IP address and so ignore DNS names. */
    public static boolean isAddress(String host) {
        return addressOfHost(host).isPresent();
    }

    /** Whether the DNS name {@code pattern} is valid for {@code host}. Its whole first label may be {@code *}. */
    public static boolean coversName(String pattern, String host) {
        String wanted = lower(host);
        String name = lower(pattern);
        if (!isHostName(withoutDot(wanted)) || !isPattern(name)) {
            return !wanted.equals(".") && !wanted.isEmpty() && wanted.equals(name);
        }
        String[] names = name.split("\\.");
        String[] labels = withoutDot(wanted).split("\\.");
        boolean matches = names.length == labels.length && (names[0].equals("*") || names[0].equals(labels[0]));
        for (int index = 1; matches && index < names.length; index++) {
            matches = names[index].equals(labels[index]);
        }
        return matches;
    }

    /** Whether both are the same IP address, even if they are written differently. */
    public static boolean isSameAddress(String one, String other) {
        Optional<InetAddress> address = address(one);
        return address.isPresent() && address.equals(address(other));
    }

    /**
     * Whether a host can have a name that matches the DNS name {@code pattern}. An IP address written as a DNS name never
     * matches.
     */
    static boolean isUsable(String pattern) {
        return isPattern(pattern) && !isAddress(pattern);
    }

    private static boolean isPattern(String name) {
        return name.startsWith("*.") ? isHostName(name.substring(2)) : isHostName(name);
    }

    private static boolean isHostName(String name) {
        return Stream.of(name.split("\\.", -1)).allMatch(LABEL.asMatchPredicate());
    }

    private static String withoutDot(String host) {
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    /** The zone of an IPv6 address, as in {@code fe80::1%eth0}, is ignored. */
    private static Optional<InetAddress> addressOfHost(String host) {
        return address(unbracketed(host).replaceFirst("^([^%]*:[^%]*)%.+", "$1"));
    }

    private static String unbracketed(String host) {
        boolean bracketed = host.length() >= 3 && host.startsWith("[") && host.endsWith("]");
        return bracketed ? host.substring(1, host.length() - 1) : host;
    }

    private static String lower(String text) {
        return text.chars().allMatch(each -> each < 0x80) ? text.toLowerCase(Locale.ROOT) : text;
    }

    private static Optional<InetAddress> address(String text) {
        boolean sixth = text.indexOf(':') >= 0 && text.matches("[0-9A-Fa-f:.]+");
        try {
            return sixth || IPV4.matcher(text).matches() ? Optional.of(InetAddress.ofLiteral(text)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}

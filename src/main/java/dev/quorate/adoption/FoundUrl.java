package dev.quorate.adoption;

import dev.quorate.adapter.x509.AlternativeName;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A URL in a configuration. */
record FoundUrl(String scheme, String host, OptionalInt port) {

    private static final Pattern URL =
            Pattern.compile("\\s*(https?|unixs?)://(?:\\[([^\\]]+)]|([^:/\\s]+))(?::(\\d{1,5}))?/?\\s*");

    static Optional<FoundUrl> parse(String text) {
        Matcher url = URL.matcher(text);
        if (!url.matches()) {
            return Optional.empty();
        }
        String host = url.group(2) == null ? url.group(3) : url.group(2);
        OptionalInt port = url.group(4) == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(url.group(4)));
        return Optional.of(new FoundUrl(url.group(1), host, port));
    }

    String text() {
        return "%s://%s%s"
                .formatted(
                        scheme,
                        host.contains(":") ? "[" + host + "]" : host,
                        port.isPresent() ? ":" + port.getAsInt() : "");
    }

    FoundUrl at(String other) {
        return new FoundUrl(scheme, other, port);
    }

    /** Whether it has the scheme and the port of {@code other}. */
    boolean isLike(FoundUrl other) {
        return scheme.equals(other.scheme) && port.equals(other.port);
    }

    /** Whether both can lead to the same socket. A name may stand for any address but loopback. */
    boolean mayBe(FoundUrl other) {
        return isLike(other)
                && (host.equals(other.host) || (loopback() == other.loopback() && !(isAddress() && other.isAddress())));
    }

    boolean encrypted() {
        return scheme.endsWith("s");
    }

    boolean everywhere() {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    boolean loopback() {
        return host.startsWith("127.") || host.equals("::1") || host.equals("localhost");
    }

    /** Whether its host is an IP address rather than a name. */
    boolean isAddress() {
        return host.indexOf(':') >= 0
                || host.matches("[0-9.]+") && AlternativeName.of(host).kind() == AlternativeName.Kind.IP;
    }
}

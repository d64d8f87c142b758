package dev.quorate.adapter.etcd;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed text of an endpoint, by the rules of etcd's own client ({@code client/v3/internal/endpoint}): in a URL
 * with {@code http} or {@code https} only host and port count; {@code unix:} and {@code unixs:} name a Unix socket; a
 * text without a scheme is {@code host:port}.
 *
 * @param scheme in lower case; empty if none is given
 * @param host an IPv6 address without its brackets; 127.0.0.1 if only a port is given, as in Go
 * @param socket path of the Unix socket, used instead of host and port
 */
record EndpointAddress(String scheme, String host, int port, Optional<Path> socket) {

    /**
     * Maximum length of an endpoint, longer than any real URL. It limits the cost of parsing what members advertise.
     */
    static final int MAX_LENGTH = 2048;

    private static final int CLIENT_PORT = 2379;
    private static final String THIS_MACHINE = "127.0.0.1";
    private static final Pattern URL = Pattern.compile("(?s)([A-Za-z][A-Za-z0-9+.-]*)://(.*)");
    private static final Pattern SOCKET = Pattern.compile("(?si)(unixs?):(?://)?(.*)");
    private static final Pattern ONE_SLASH = Pattern.compile("(?is)(https?):/?(?!/)(?!\\d+$)(.*)");

    static EndpointAddress parse(String text) throws BadUrlException {
        requirePrintable(text);
        Matcher socket = SOCKET.matcher(text);
        if (socket.matches()) {
            return socket(socket.group(1).toLowerCase(Locale.ROOT), socket.group(2));
        }
        Matcher url = URL.matcher(text);
        if (url.matches()) {
            return url(url.group(1).toLowerCase(Locale.ROOT), url.group(2));
        }
        Matcher oneSlash = ONE_SLASH.matcher(text);
        if (oneSlash.matches()) {
            throw new BadUrlException(
                    "the scheme must be followed by two slashes, as in " + oneSlash.group(1) + "://HOST:2379");
        }
        if (text.indexOf('@') >= 0) {
            throw new BadUrlException("an endpoint cannot include a user name; use --user instead");
        }
        return tcp("", text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
    }

    /** {@code host:port}, or the path of the socket. */
    String authority() {
        return socket.map(Path::toString).orElseGet(() -> (host.contains(":") ? "[" + host + "]" : host) + ":" + port);
    }

    private static void requirePrintable(String text) throws BadUrlException {
        if (text.isEmpty()) {
            throw new BadUrlException("it is empty");
        }
        if (text.length() > MAX_LENGTH) {
            throw new BadUrlException("it is longer than " + MAX_LENGTH + " characters");
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new BadUrlException("it contains control characters");
        }
        if (text.chars().anyMatch(character -> character == '"' || character == '\'')) {
            throw new BadUrlException("it contains a quote");
        }
        if (text.indexOf(';') >= 0 || text.chars().anyMatch(Character::isWhitespace)) {
            throw new BadUrlException("endpoints must be separated by commas");
        }
    }

    private static EndpointAddress socket(String scheme, String path) throws BadUrlException {
        if (path.isEmpty()) {
            throw new BadUrlException("the socket path is missing; write " + scheme + ":///PATH");
        }
        try {
            return new EndpointAddress(scheme, "localhost", 0, Optional.of(Path.of(path)));
        } catch (InvalidPathException e) {
            throw new BadUrlException("the socket path is invalid: " + e.getReason());
        }
    }

    private static EndpointAddress url(String scheme, String rest) throws BadUrlException {
        if (scheme.equals(Endpoint.DOMAIN)) {
            throw new BadUrlException("no etcd SRV records were found in " + rest);
        }
        if (!scheme.equals("http") && !scheme.equals("https")) {
            throw new BadUrlException("the scheme must be http, https, unix or unixs, not " + scheme);
        }
        String authority = rest.split("[/?#]", 2)[0];
        return tcp(scheme, authority.substring(authority.lastIndexOf('@') + 1));
    }

    private static EndpointAddress tcp(String scheme, String authority) throws BadUrlException {
        HostPort place = HostPort.parse(authority);
        return new EndpointAddress(
                scheme,
                place.host().isEmpty() ? THIS_MACHINE : place.host(),
                place.port().orElse(CLIENT_PORT),
                Optional.empty());
    }
}

package dev.quorate.base.environment;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A TCP connection of this process as {@code lsof} lists it, for systems without {@code /proc}. */
record ListedConnection(InetSocketAddress local, InetSocketAddress remote) {

    private static final String LIST = "PATH=$PATH:/usr/sbin; exec lsof -b -nP -a -p \"$1\" -iTCP -Fn 2>/dev/null";
    private static final int TIMEOUT_SECONDS = 10;

    private static final String END = "([\\d.]+|\\[[\\p{XDigit}:.]+]):(\\d+)";
    private static final Pattern LINE = Pattern.compile("(?m)^n" + END + "->" + END + "$");

    /** None if lsof is missing. */
    static List<ListedConnection> all() {
        String pid = Long.toString(ProcessHandle.current().pid());
        try {
            Process lsof = new ProcessBuilder("/bin/sh", "-c", LIST, "sh", pid).start();
            var _ = lsof.onExit()
                    .completeOnTimeout(lsof, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .thenRun(lsof.toHandle()::destroyForcibly);
            return parse(new String(lsof.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException _) {
            return List.of();
        }
    }

    static List<ListedConnection> parse(String output) {
        return LINE.matcher(output)
                .results()
                .map(line -> new ListedConnection(end(line.group(1), line.group(2)), end(line.group(3), line.group(4))))
                .toList();
    }

    /** macOS can show the IPv4 address of an IPv6 socket as {@code [::127.0.0.1]}. */
    private static InetSocketAddress end(String address, String port) {
        String literal = address.replaceFirst("^\\[::(\\d+\\.[\\d.]+)]$", "$1");
        return new InetSocketAddress(InetAddress.ofLiteral(literal), Integer.parseInt(port));
    }
}

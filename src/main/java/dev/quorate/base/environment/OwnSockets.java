package dev.quorate.base.environment;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the connections of this process from those of others. */
public final class OwnSockets {

    private static final Path PROCESS = Path.of("/proc/self");

    /** The columns of {@code /proc/net/tcp}. */
    private static final int LOCAL_ADDRESS = 1;

    private static final int REMOTE_ADDRESS = 2;
    private static final int INODE = 9;

    /** The kernel can skip a row while other sockets are opened and closed. */
    private static final int READINGS = 3;

    private OwnSockets() {}

    /** The local ports of the TCP sockets of this process; none if the kernel does not say. */
    public static Set<Integer> ports() {
        if (!OperatingSystem.isLinux()) {
            return ListedConnection.all().stream()
                    .map(own -> own.local().getPort())
                    .collect(Collectors.toCollection(HashSet::new));
        }
        Set<String> open = descriptors();
        Set<Integer> ports = new HashSet<>();
        for (String table : List.of("net/tcp", "net/tcp6")) {
            for (String line : lines(PROCESS.resolve(table))) {
                String[] columns = line.strip().split("\\s+");
                if (columns.length > INODE && open.contains("socket:[" + columns[INODE] + "]")) {
                    String local = columns[LOCAL_ADDRESS];
                    ports.add(Integer.parseInt(local.substring(local.indexOf(':') + 1), 16));
                }
            }
        }
        return ports;
    }

    /** Whether this process has the other end of a connection that it accepted on loopback; false if the kernel does not say. */
    public static boolean includePeerOf(Socket accepted) {
        if (!OperatingSystem.isLinux()) {
            return ListedConnection.all().stream()
                    .anyMatch(own -> own.local().equals(accepted.getRemoteSocketAddress())
                            && own.remote().equals(accepted.getLocalSocketAddress()));
        }
        String peer = column(accepted.getInetAddress(), accepted.getPort());
        String server = column(accepted.getLocalAddress(), accepted.getLocalPort());
        for (int reading = 0; reading < READINGS; reading++) {
            Optional<String> inode = inode("net/tcp6", peer, server).or(() -> inode("net/tcp", peer, server));
            if (inode.isPresent()) {
                return descriptors().contains("socket:[" + inode.get() + "]");
            }
        }
        return false;
    }

    /** An IPv6 socket has an IPv4 address at the end of its own. */
    private static Optional<String> inode(String table, String local, String remote) {
        return lines(PROCESS.resolve(table)).stream()
                .filter(line -> line.contains(local))
                .map(line -> line.strip().split("\\s+"))
                .filter(columns -> columns[LOCAL_ADDRESS].endsWith(local) && columns[REMOTE_ADDRESS].endsWith(remote))
                .map(columns -> columns[INODE])
                .findFirst();
    }

    private static String column(InetAddress address, int port) {
        ByteBuffer words = ByteBuffer.wrap(address.getAddress()).order(ByteOrder.nativeOrder());
        StringBuilder text = new StringBuilder();
        while (words.hasRemaining()) {
            text.append("%08X".formatted(words.getInt()));
        }
        return text + ":%04X".formatted(port);
    }

    private static Set<String> descriptors() {
        try (Stream<Path> links = Files.list(PROCESS.resolve("fd"))) {
            return links.map(OwnSockets::target).collect(Collectors.toSet());
        } catch (IOException _) {
            return Set.of();
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) {
            return ""; // closed in the meantime
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException _) {
            return List.of();
        }
    }

    /** Whether a connection from {@code address} can come from this machine, directly or through an SSH tunnel. */
    public static boolean isThisMachine(String address) {
        try {
            return OwnAddresses.include(InetAddress.ofLiteral(address));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}

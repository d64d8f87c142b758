package dev.quorate.cluster.clients;

import dev.quorate.base.environment.OwnAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the connections of this process from those of clients. */
final class OwnSockets {

    private static final Path PROCESS = Path.of("/proc/self");

    /** The columns of {@code /proc/net/tcp}. */
    private static final int LOCAL_ADDRESS = 1;

    private static final int INODE = 9;

    private OwnSockets() {}

    /** The local ports of the TCP sockets of this process; none if the kernel does not say. */
    static Set<Integer> ports() {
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
    static boolean isThisMachine(String address) {
        try {
            return OwnAddresses.include(InetAddress.ofLiteral(address));
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}

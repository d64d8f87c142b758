package dev.quorate.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ports and loopback networks that no other test on this machine gets, even while their server is down. A process reserves a
 * block of ports by listening on the first one until it ends, and gives out each of the others once.
 */
public final class TestPorts {

    private static final int FIRST_BLOCK = 10_000;

    /** Above it the kernel gives ports to connections. */
    private static final int LAST_BLOCK = 32_600;

    private static final int BLOCK = 100;

    /** The ports of sandboxes end in 79 and 80. */
    private static final int LAST_IN_BLOCK = 78;

    private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();
    private static int last = LAST_IN_BLOCK;

    private TestPorts() {}

    /** A port on which nothing listens at {@code address}. */
    public static synchronized int next(String address) {
        while (true) {
            last = last % BLOCK == LAST_IN_BLOCK ? reserveBlock() + 1 : last + 1;
            if (isFree(address, last)) {
                return last;
            }
        }
    }

    /** The first three parts of an address with their dots, such as {@code 127.39.17.}, for members with etcd's default ports. */
    public static String network() {
        int unique = next("127.0.0.1");
        return "127.%d.%d.".formatted(unique / 256, unique % 256);
    }

    private static int reserveBlock() {
        for (int first = FIRST_BLOCK; first <= LAST_BLOCK; first += BLOCK) {
            Optional<ServerSocket> reservation = listen("127.0.0.1", first);
            if (reservation.isPresent()) {
                RESERVATIONS.add(reservation.get());
                return RESERVATIONS.getLast().getLocalPort();
            }
        }
        throw new IllegalStateException("tests have reserved all ports from " + FIRST_BLOCK + " to " + LAST_BLOCK);
    }

    private static boolean isFree(String address, int port) {
        try (ServerSocket socket = listen(address, port).orElse(null)) {
            return socket != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty where the port is taken. */
    static Optional<ServerSocket> listen(String address, int port) {
        try {
            return Optional.of(new ServerSocket(port, 1, InetAddress.getByName(address)));
        } catch (BindException taken) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.quorate.adapter.etcd;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/** The result of a plain connection attempt to an endpoint. */
public enum PortState {
    OPEN,
    /** The host has refused the connection, so a call fails at once. */
    CLOSED,
    UNREACHABLE;

    public static PortState openIf(boolean accepted) {
        return accepted ? OPEN : UNREACHABLE;
    }

    /** Connects from this machine, and sends nothing. */
    public static PortState of(String host, int port, Duration timeout) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE));
            return OPEN;
        } catch (IOException e) {
            return after(e);
        }
    }

    /** The JDK has no separate exception for a refusal. */
    public static PortState after(IOException failure) {
        return failure instanceof ConnectException
                        && String.valueOf(failure.getMessage()).contains("refused")
                ? CLOSED
                : UNREACHABLE;
    }

    /** Explains a closed client port, in words that follow its endpoint. */
    public static Failure refusal() {
        return new Failure(
                "nothing is listening on this port (connection refused)",
                "check that etcd is running on that host (systemctl status etcd), and that the port matches its listen-client-urls",
                ExitCode.BAD_CONNECTION);
    }
}

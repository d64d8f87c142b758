package dev.quorate.adapter.etcd.grpc;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Finds out why a call through a Unix socket failed. */
final class SocketProbe {

    private static final String CHECK =
            "is etcd running there? check its listen-client-urls; a path without a leading slash is meant from this"
                    + " directory";

    private final Path socket;
    private final Duration dialTimeout;

    SocketProbe(Path socket, Duration dialTimeout) {
        this.socket = socket;
        this.dialTimeout = dialTimeout;
    }

    EndpointProblem look() {
        if (!Files.exists(socket)) {
            return new EndpointProblem("there is no such file", CHECK);
        }
        if (Files.isRegularFile(socket) || Files.isDirectory(socket)) {
            return new EndpointProblem("it is not a socket", CHECK);
        }
        if (!Files.isWritable(socket)) {
            return new EndpointProblem(
                    "this user may not write to the socket", "run as a user who may, or change the socket's mode");
        }
        return connected();
    }

    boolean listens() {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return channel.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private EndpointProblem connected() {
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return new EndpointProblem(
                    "it accepts connections but was not ready within " + EndpointProbe.seconds(dialTimeout),
                    "is etcd there paused? TLS is spoken at unixs://, and at unix:// where a certificate is given",
                    EndpointProblem.Kind.MAY_PASS);
        } catch (ConnectException e) {
            return new EndpointProblem("nothing listens there (connection refused)", CHECK);
        } catch (IOException e) {
            return new EndpointProblem("it cannot be used: " + e.getMessage(), CHECK);
        }
    }
}

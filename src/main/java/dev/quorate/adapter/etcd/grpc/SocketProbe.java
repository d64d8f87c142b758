package dev.quorate.adapter.etcd.grpc;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Finds out why a call through a Unix socket failed. */
record SocketProbe(Path socket, Duration dialTimeout) {

    private static final String CHECK =
            "check that etcd is running, and check its listen-client-urls; a path without a leading"
                    + " slash is relative to the current directory";

    EndpointProblem probe() {
        if (!Files.exists(socket)) {
            return new EndpointProblem("the socket file does not exist", CHECK);
        }
        if (Files.isRegularFile(socket) || Files.isDirectory(socket)) {
            return new EndpointProblem("the file is not a socket", CHECK);
        }
        if (!Files.isWritable(socket)) {
            return new EndpointProblem(
                    "you do not have write permission on the socket",
                    "run the command as a user who has permission, or change the permissions of the socket");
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
                    "the socket accepts connections, but was not ready within " + EndpointProbe.seconds(dialTimeout),
                    "check whether etcd is paused, and check the scheme: unixs:// uses TLS, and so does"
                            + " unix:// if a certificate is specified",
                    EndpointProblem.Kind.MAY_PASS);
        } catch (ConnectException e) {
            return new EndpointProblem("nothing is listening on this socket (connection refused)", CHECK);
        } catch (IOException e) {
            return new EndpointProblem("the socket cannot be used: " + e.getMessage(), CHECK);
        }
    }
}

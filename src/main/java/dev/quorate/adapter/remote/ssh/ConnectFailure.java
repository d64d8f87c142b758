package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains why a server could not be reached. */
final class ConnectFailure {

    private static final int MAX_REASON_LENGTH = 300;

    private ConnectFailure() {}

    /** @param limit how long the client waited for an answer */
    static OperatorException of(SshHop hop, IOException e, Duration limit) {
        return new OperatorException(failure(hop, e, limit), e);
    }

    /** @param errors what the ProxyCommand wrote to its standard error */
    static OperatorException ofProxy(SshHop hop, IOException e, String errors) {
        boolean late = e instanceof HandshakeTimeoutException || isTimeout(e);
        String why = late ? "the connection timed out" : why(e);
        if (!errors.isEmpty()) {
            why = late ? why + ": " + errors : errors;
        }
        String hint = late
                ? "if the command is slow, increase ConnectTimeout in ~/.ssh/config; to test the connection,"
                        + " run: ssh "
                : "to test the connection, run: ssh ";
        String what = "cannot reach %s through its ProxyCommand: %s".formatted(hop, why);
        return OperatorException.of(
                ExitCode.BAD_CONNECTION, what, hint + hop.settings().destination(), e);
    }

    private static Failure failure(SshHop hop, IOException e, Duration limit) {
        if (cause(e, UnknownHostException.class).isPresent()) {
            return bad(
                    "cannot resolve the host name %s".formatted(hop.address()),
                    "check the spelling, specify the IP address, or set a HostName in ~/.ssh/config");
        }
        if (cause(e, NoRouteToHostException.class).isPresent()) {
            return bad("no route to " + hop.place(), "check that the host is running and connected to the network");
        }
        if (e instanceof HandshakeTimeoutException late) {
            return bad(
                    "%s accepted the connection, but the SSH handshake did not finish within %d s"
                            .formatted(hop.place(), late.seconds()),
                    "check that the program on that port is sshd: ssh -v " + hop.sshArguments());
        }
        if (isTimeout(e)) {
            return bad(
                    "no response from %s within %d s".formatted(hop.place(), limit.toSeconds()),
                    "check that the address is correct, that the host is running, and that no firewall blocks"
                            + " the connection");
        }
        if (cause(e, ConnectException.class).isPresent()) {
            return bad(
                    "nothing is listening on %s: connection refused".formatted(hop.place()),
                    "check that sshd is running and listening on this port");
        }
        return ofHandshake(hop, e);
    }

    private static Failure ofHandshake(SshHop hop, IOException e) {
        String why = why(e);
        if (why.contains("during identification exchange")) {
            return bad(
                    "%s closed the connection before the SSH handshake".formatted(hop.place()),
                    "sshd does that for up to 10 minutes after refused logins from this address (PerSourcePenalties), and while it has too many connections (MaxStartups); wait, and test the connection: ssh "
                            + hop.sshArguments());
        }
        if (lacksAlgorithm(e)) {
            return bad(
                    "%s and Quorate have no SSH algorithm in common: %s".formatted(hop, why),
                    "install the OpenSSH client, 8.5 or newer, which Quorate then uses; test it with: ssh "
                            + hop.sshArguments());
        }
        return bad(
                "cannot open an SSH connection to %s: %s".formatted(hop, why),
                "to test the connection, run: ssh " + hop.sshArguments());
    }

    /** sshj's message, which may quote the server. */
    private static String why(IOException e) {
        String words = e.getMessage();
        return words == null ? "the server closed the connection" : Excerpt.of(words, MAX_REASON_LENGTH);
    }

    /** {@code refusal} of a loopback address, which may be meant as this machine or as a tunnel. */
    static OperatorException ofLoopback(OperatorException refusal) {
        return new OperatorException(
                bad(
                        refusal.failure().what(),
                        "start sshd or the tunnel; to manage this machine without SSH, specify its host name or"
                                + " its network address"),
                refusal);
    }

    /** sshj has no type for this failure. */
    static boolean lacksAlgorithm(@Nullable Throwable thrown) {
        return thrown instanceof IOException
                && String.valueOf(thrown.getMessage()).contains("Unable to reach a settlement");
    }

    /** {@code failure} of the built-in client, with the reason why the system's ssh did not help. */
    static Failure ofBoth(Failure failure, IOException ofSsh) {
        return failure.withHint(failure.next().plus("; ", "ssh failed too: " + why(ofSsh)));
    }

    /** Whether {@code failure} means that nothing listens on the port. */
    static boolean isRefusal(OperatorException failure) {
        return cause(failure, ConnectException.class).filter(e -> !isTimeout(e)).isPresent();
    }

    /** Whether {@code failure} means that nothing has responded. A jump host reports that only in words. */
    static boolean isSilence(OperatorException failure) {
        return cause(failure, NoRouteToHostException.class).isPresent()
                || (failure.getCause() instanceof IOException e
                        && (e instanceof HandshakeTimeoutException
                                || isTimeout(e)
                                || String.valueOf(e.getMessage()).contains("No route to host")));
    }

    /** A connect timeout is a ConnectException if the kernel gives up first. */
    private static boolean isTimeout(IOException e) {
        return cause(e, SocketTimeoutException.class).isPresent()
                || cause(e, java.util.concurrent.TimeoutException.class).isPresent()
                || String.valueOf(e.getMessage()).contains("timed out")
                || String.valueOf(e.getMessage()).startsWith("Timeout expired");
    }

    private static Failure bad(String what, String hint) {
        return new Failure(what, hint, ExitCode.BAD_CONNECTION);
    }

    static <T extends Throwable> Optional<T> cause(Throwable thrown, Class<T> type) {
        for (Throwable each = thrown; each != null; each = each.getCause()) {
            if (type.isInstance(each)) {
                return Optional.of(type.cast(each));
            }
        }
        return Optional.empty();
    }
}

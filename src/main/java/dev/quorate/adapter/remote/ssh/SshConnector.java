package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;

/** Opens connections server by server, and checks the host key of each before logging in. */
final class SshConnector {

    private final Clients clients;
    private final Routes routes;
    private final Authentication authentication;
    private final Secrets secrets;
    private final SshLimits limits;
    private final ThisMachine machine = ThisMachine.real();

    SshConnector(Clients clients, Routes routes, Authentication authentication, Secrets secrets, SshLimits limits) {
        this.clients = clients;
        this.routes = routes;
        this.authentication = authentication;
        this.secrets = secrets;
        this.limits = limits;
    }

    /**
     * Logs in to the host, or uses a local shell if the host is this machine.
     *
     * @throws OperatorException with one clear reason
     */
    Transport connect(SshSettings settings) throws InterruptedException {
        List<SshHop> route = routes.to(settings);
        Optional<Transport> here = machine.mayBeEndOf(route) ? toThisMachine(route.getLast()) : Optional.empty();
        if (here.isPresent()) {
            return here.get();
        }
        Connection connection = new Connection(settings.name());
        try {
            for (SshHop stop : route) {
                SSHClient client = reach(stop, connection);
                connection.add(stop, client);
                logIn(client, stop);
            }
            return connection;
        } catch (FailureException | InterruptedException e) {
            connection.close();
            throw e;
        }
    }

    /**
     * Empty unless it is certain that {@code stop} is this machine. A login that works without a question is preferred to a local
     * shell, so that commands keep the environment that sshd gives them.
     */
    private Optional<Transport> toThisMachine(SshHop stop) throws InterruptedException {
        Connection connection = new Connection(stop.name());
        Contact contact;
        try {
            contact = contact(stop, connection, stop.acceptNew());
        } catch (OperatorException e) {
            if (!ConnectFailure.isRefusal(e)) {
                throw e;
            }
            if (machine.isNamedBy(stop)) {
                return Optional.of(new LocalShell(stop));
            }
            throw ConnectFailure.ofLoopback(e);
        }
        contact.client().ifPresent(client -> connection.add(stop, client));
        boolean own = machine.hasHostKey(contact.key().key());
        boolean loggedIn = false;
        try {
            loggedIn = own
                    && contact.client().isPresent()
                    && logsInUnattended(contact.client().get(), stop);
        } finally {
            if (!loggedIn) {
                connection.close();
            }
        }
        return own ? Optional.of(loggedIn ? connection : new LocalShell(stop)) : Optional.empty();
    }

    private boolean logsInUnattended(SSHClient client, SshHop stop) throws InterruptedException {
        try {
            new Authentication(new Secrets(SshQuestions.nobody())).logIn(client, stop);
            clients.keepAlive(client);
            return true;
        } catch (IOException e) {
            Interruptions.rethrow(e);
            return false;
        } catch (OperatorException | IllegalStateException _) { // sshj throws the latter if the server has gone
            return false;
        }
    }

    /** The key a host presents, and what is known about it. Logs in to the jump hosts, but not to the host itself. */
    SeenHostKey probe(SshSettings settings) throws InterruptedException {
        return before(settings, (last, connection) -> {
            Contact contact = contact(last, connection, false);
            contact.client().ifPresent(SshHandshake::close);
            return new TrustedKeys(last).check(contact.key());
        });
    }

    /** Whether a host accepts a public key. Logs in to the jump hosts, but not to the host itself. */
    boolean letsIn(SshSettings settings, String publicKey) throws InterruptedException {
        KeyQuestion question = new KeyQuestion(publicKey);
        return before(settings, (last, connection) -> {
            try (SSHClient client = reach(last, connection)) {
                client.auth(last.user(), question);
            } catch (UserAuthException e) {
                return question.taken();
            } catch (IOException e) {
                throw failure(last, e);
            }
            return question.taken();
        });
    }

    /** Work on the last server of a route, reached through the servers before it. */
    @FunctionalInterface
    private interface Arrival<T> {
        T at(SshHop last, Connection before) throws InterruptedException;
    }

    private <T> T before(SshSettings settings, Arrival<T> arrival) throws InterruptedException {
        List<SshHop> stops = routes.to(settings);
        try (Connection connection = new Connection(settings.name())) {
            for (SshHop stop : stops.subList(0, stops.size() - 1)) {
                SSHClient client = reach(stop, connection);
                connection.add(stop, client);
                logIn(client, stop);
            }
            return arrival.at(stops.getLast(), connection);
        }
    }

    /** @param client empty if the key was refused */
    private record Contact(Optional<SSHClient> client, PresentedKey key) {}

    private SSHClient reach(SshHop stop, Connection before) throws InterruptedException {
        Contact first = contact(stop, before, stop.acceptNew());
        if (first.client().isPresent()) {
            return first.client().get();
        }
        admit(stop, new TrustedKeys(stop).check(first.key()));
        Contact second = contact(stop, before, false);
        if (second.client().isEmpty()) {
            new TrustedKeys(stop).check(second.key()).requireKnown();
        }
        return second.client()
                .orElseThrow(() -> ConnectFailure.of(
                        stop, new IOException("two checks of the host key gave different results"), limits.connect()));
    }

    /** A certificate that is not accepted may be for a key of another type than the known one, which the server has too. */
    private Contact contact(SshHop stop, Connection before, boolean acceptNew) throws InterruptedException {
        TrustedKeys trusted = new TrustedKeys(stop);
        Contact contact = contact(stop, before, new HostKeyCheck(trusted, trusted.algorithms(true), acceptNew));
        if (contact.client().isEmpty()
                && contact.key().authority().isPresent()
                && trusted.check(contact.key()).standing() == SeenHostKey.Standing.CHANGED) {
            Contact bare = contact(stop, before, new HostKeyCheck(trusted, trusted.algorithms(false), false));
            return bare.client().isPresent() ? bare : contact;
        }
        return contact;
    }

    private Contact contact(SshHop stop, Connection before, HostKeyCheck check) throws InterruptedException {
        Optional<SSHClient> client = new SshHandshake(clients, stop, limits).open(check, before);
        return new Contact(client, check.seen().orElseThrow());
    }

    private void admit(SshHop stop, SeenHostKey seen) throws InterruptedException {
        if (seen.standing() == SeenHostKey.Standing.UNKNOWN && (stop.acceptNew() || operatorTrusts(stop, seen))) {
            seen.remember();
        } else {
            seen.requireKnown();
        }
    }

    private boolean operatorTrusts(SshHop stop, SeenHostKey seen) throws InterruptedException {
        return !stop.strict() && secrets.person() && secrets.agrees(HostKeyMessages.question(stop, seen));
    }

    private void logIn(SSHClient client, SshHop stop) throws InterruptedException {
        try {
            authentication.logIn(client, stop);
            clients.keepAlive(client);
        } catch (IOException e) {
            throw failure(stop, e);
        } catch (IllegalStateException e) { // sshj throws this if the server has gone
            throw failure(stop, new IOException("the server closed the connection", e));
        }
    }

    private OperatorException failure(SshHop stop, IOException e) throws InterruptedException {
        Interruptions.rethrow(e);
        if (String.valueOf(e.getMessage()).contains("Too many authentication failures")) {
            return new OperatorException(
                    new Failure(
                            stop + " closed the login after too many rejected keys",
                            "correct the path of the private key",
                            ExitCode.BAD_CONNECTION),
                    e);
        }
        return ConnectFailure.of(stop, e, limits.connect());
    }

    /** Asks a server whether it accepts a key, without signing (RFC 4252, 7): this needs no private key and does not log in. */
    private static final class KeyQuestion extends AbstractAuthMethod {

        private final String algorithm;
        private final byte[] blob;
        private boolean taken;

        /** @param publicKey type and Base64, as in {@code authorized_keys} */
        KeyQuestion(String publicKey) {
            super("publickey");
            String[] words = publicKey.split("\\s+");
            algorithm = words[0].equals("ssh-rsa") ? "rsa-sha2-512" : words[0];
            blob = Base64.getDecoder().decode(words[1]);
        }

        @Override
        protected SSHPacket buildReq() throws UserAuthException {
            return super.buildReq().putBoolean(false).putString(algorithm).putString(blob);
        }

        @Override
        public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
            if (message == Message.USERAUTH_60) {
                taken = true;
                throw new UserAuthException("it was only asked");
            }
            super.handle(message, packet);
        }

        /** Whether the server accepts the key. */
        boolean taken() {
            return taken;
        }
    }
}

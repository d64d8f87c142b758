package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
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
record SshConnector(Clients clients, Routes routes, Authentication authentication, Secrets secrets, SshLimits limits) {

    private static final ThisMachine MACHINE = ThisMachine.real();

    /**
     * Logs in to the host, or uses a local shell if the host is this machine.
     *
     * @throws OperatorException with one clear reason
     */
    LoginTransport connect(SshSettings settings) throws InterruptedException {
        List<SshHop> route = routes.to(settings);
        Optional<LoginTransport> here = MACHINE.mayBeEndOf(route) ? toThisMachine(route.getLast()) : Optional.empty();
        if (here.isPresent()) {
            return here.get();
        }
        Connection connection = new Connection(settings.name());
        try {
            for (SshHop hop : route) {
                SSHClient client = reach(hop, connection);
                connection.add(hop, client);
                logIn(client, hop);
            }
            return connection;
        } catch (FailureException | InterruptedException e) {
            connection.close();
            throw e;
        }
    }

    /**
     * Empty unless it is certain that {@code hop} is this machine. A login that works without a question is preferred to a local
     * shell, so that commands keep the environment that sshd gives them.
     */
    private Optional<LoginTransport> toThisMachine(SshHop hop) throws InterruptedException {
        Connection connection = new Connection(hop.name());
        Contact contact;
        try {
            contact = contact(hop, connection, hop.acceptNew());
        } catch (OperatorException e) {
            if (!ConnectFailure.isRefusal(e)) {
                throw e;
            }
            if (MACHINE.isNamedBy(hop)) {
                return Optional.of(new LocalShell(hop));
            }
            throw ConnectFailure.ofLoopback(e);
        }
        contact.client().ifPresent(client -> connection.add(hop, client));
        boolean own = MACHINE.hasHostKey(contact.key().key());
        boolean loggedIn = false;
        try {
            loggedIn = own
                    && contact.client().isPresent()
                    && logsInUnattended(contact.client().get(), hop);
        } finally {
            if (!loggedIn) {
                connection.close();
            }
        }
        return own ? Optional.of(loggedIn ? connection : new LocalShell(hop)) : Optional.empty();
    }

    private boolean logsInUnattended(SSHClient client, SshHop hop) throws InterruptedException {
        try {
            new Authentication(new Secrets(SshQuestions.nobody())).logIn(client, hop);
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

    boolean knows(SshSettings settings) throws InterruptedException {
        return new TrustedKeys(routes.to(settings).getLast()).isListed();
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
        List<SshHop> hops = routes.to(settings);
        try (Connection connection = new Connection(settings.name())) {
            for (SshHop hop : hops.subList(0, hops.size() - 1)) {
                SSHClient client = reach(hop, connection);
                connection.add(hop, client);
                logIn(client, hop);
            }
            return arrival.at(hops.getLast(), connection);
        }
    }

    /** @param client empty if the key was refused */
    private record Contact(Optional<SSHClient> client, PresentedKey key) {}

    private SSHClient reach(SshHop hop, Connection before) throws InterruptedException {
        Contact first = contact(hop, before, hop.acceptNew());
        if (first.client().isPresent()) {
            return first.client().get();
        }
        admit(hop, new TrustedKeys(hop).check(first.key()));
        Contact second = contact(hop, before, false);
        if (second.client().isEmpty()) {
            new TrustedKeys(hop).check(second.key()).requireKnown();
        }
        return second.client()
                .orElseThrow(() -> ConnectFailure.of(
                        hop, new IOException("two checks of the host key gave different results"), limits.connect()));
    }

    /** A certificate that is not accepted may be for a key of another type than the known one, which the server has too. */
    private Contact contact(SshHop hop, Connection before, boolean acceptNew) throws InterruptedException {
        TrustedKeys trusted = new TrustedKeys(hop);
        Contact contact = contact(hop, before, new HostKeyCheck(trusted, trusted.algorithms(true), acceptNew));
        if (contact.client().isEmpty()
                && contact.key().authority().isPresent()
                && trusted.check(contact.key()).standing() == SeenHostKey.Standing.CHANGED) {
            Contact bare = contact(hop, before, new HostKeyCheck(trusted, trusted.algorithms(false), false));
            return bare.client().isPresent() ? bare : contact;
        }
        return contact;
    }

    private Contact contact(SshHop hop, Connection before, HostKeyCheck check) throws InterruptedException {
        Optional<SSHClient> client = new SshHandshake(clients, hop, limits).open(check, before);
        return new Contact(client, check.seen().orElseThrow());
    }

    private void admit(SshHop hop, SeenHostKey seen) throws InterruptedException {
        if (seen.standing() == SeenHostKey.Standing.UNKNOWN && (hop.acceptNew() || operatorTrusts(hop, seen))) {
            seen.remember();
        } else {
            seen.requireKnown();
        }
    }

    private boolean operatorTrusts(SshHop hop, SeenHostKey seen) throws InterruptedException {
        return !hop.strict() && secrets.person() && secrets.agrees(HostKeyMessages.question(hop, seen));
    }

    private void logIn(SSHClient client, SshHop hop) throws InterruptedException {
        try {
            authentication.logIn(client, hop);
            clients.keepAlive(client);
        } catch (IOException e) {
            throw failure(hop, e);
        } catch (IllegalStateException e) { // sshj throws this if the server has gone
            throw failure(hop, new IOException("the server closed the connection", e));
        }
    }

    private OperatorException failure(SshHop hop, IOException e) throws InterruptedException {
        Interruptions.rethrow(e);
        if (String.valueOf(e.getMessage()).contains("Too many authentication failures")) {
            return OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    hop + " closed the login after too many rejected keys",
                    "correct the path of the private key",
                    e);
        }
        return ConnectFailure.of(hop, e, limits.connect());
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

package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.util.List;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.userauth.UserAuthException;
import org.jspecify.annotations.Nullable;

/** Opens connections server by server, and checks the host key of each before logging in. */
final class SshConnector {

    private final Clients clients;
    private final Routes routes;
    private final Authentication authentication;
    private final Secrets secrets;
    private final SshLimits limits;

    SshConnector(Clients clients, Routes routes, Authentication authentication, Secrets secrets, SshLimits limits) {
        this.clients = clients;
        this.routes = routes;
        this.authentication = authentication;
        this.secrets = secrets;
        this.limits = limits;
    }

    /** @throws OperatorException with one clear reason */
    Connection connect(SshSettings settings) throws InterruptedException {
        Connection connection = new Connection(settings.name());
        try {
            for (SshHop stop : routes.to(settings)) {
                SSHClient client = reach(stop, connection);
                connection.add(stop, client);
                logIn(client, stop);
            }
            return connection;
        } catch (OperatorException | InterruptedException e) {
            connection.close();
            throw e;
        }
    }

    /** The key a host presents, and what is known about it. Logs in to the jump hosts, but not to the host itself. */
    SeenHostKey look(SshSettings settings) throws InterruptedException {
        return before(settings, (last, connection) -> {
            KnownHosts known = new KnownHosts(last.knownHosts());
            HostKeyCheck check = new HostKeyCheck(last, known);
            try (SSHClient client = joined(clients.client(check), last, connection)) {
                assert client.isConnected();
            } catch (IOException e) {
                if (check.seen().isEmpty()) {
                    throw failure(last, e);
                }
            }
            HostKey key = check.seen().orElseThrow();
            return new SeenHostKey(last, key, known);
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

    private SSHClient reach(SshHop stop, Connection before) throws InterruptedException {
        KnownHosts known = new KnownHosts(stop.knownHosts());
        HostKeyCheck check = new HostKeyCheck(stop, known);
        try {
            return joined(clients.client(check), stop, before);
        } catch (IOException e) {
            HostKey key = check.seen().orElse(null);
            if (key == null || known.judge(stop.place(), key) instanceof KnownHosts.Match.Known) {
                throw failure(stop, e);
            }
            admit(stop, key, known);
        }
        try {
            return joined(clients.client(new HostKeyCheck(stop, known)), stop, before);
        } catch (IOException e) {
            throw failure(stop, e);
        }
    }

    private SSHClient joined(SSHClient client, SshHop stop, Connection before) throws IOException {
        try (HandshakeLimit watch = HandshakeLimit.over(client, limits.handshake())) {
            try {
                join(client, stop, before);
                return client;
            } catch (IOException | RuntimeException e) { // sshj throws an IllegalStateException if the server has gone
                throw watch.explain(e);
            }
        } catch (IOException e) {
            client.close();
            throw e;
        }
    }

    private static void join(SSHClient client, SshHop stop, Connection before) throws IOException {
        @Nullable SSHClient previous = before.last();
        if (previous == null) {
            client.connect(stop.address(), stop.port());
        } else {
            client.connectVia(previous.newDirectConnection(stop.address(), stop.port()));
        }
    }

    private void admit(SshHop stop, HostKey key, KnownHosts known) throws InterruptedException {
        switch (known.judge(stop.place(), key)) {
            case KnownHosts.Match.Known _ -> {}
            case KnownHosts.Match.Unknown _ -> {
                if (!secrets.person() || !secrets.agrees(HostKeyMessages.question(stop, key))) {
                    throw new OperatorException(HostKeyMessages.unknown(stop, key));
                }
                known.add(stop.place(), key);
            }
            case KnownHosts.Match.Changed changed ->
                throw new OperatorException(HostKeyMessages.changed(stop, key, changed));
            case KnownHosts.Match.Revoked revoked ->
                throw new OperatorException(HostKeyMessages.revoked(stop, key, revoked));
        }
    }

    private void logIn(SSHClient client, SshHop stop) throws InterruptedException {
        try {
            authentication.logIn(client, stop);
            clients.keepAlive(client);
        } catch (IOException e) {
            throw failure(stop, e);
        } catch (IllegalStateException e) { // sshj throws this if the server has gone
            throw failure(stop, new IOException("the server ended the connection", e));
        }
    }

    private OperatorException failure(SshHop stop, IOException e) throws InterruptedException {
        Interruptions.rethrow(e);
        if (String.valueOf(e.getMessage()).contains("Too many authentication failures")) {
            return new OperatorException(
                    new Failure(
                            stop + " refused further keys after several wrong ones",
                            "name the right one with --identity",
                            ExitCode.BAD_CONNECTION),
                    e);
        }
        return ConnectFailure.of(stop, e, limits.connect());
    }
}

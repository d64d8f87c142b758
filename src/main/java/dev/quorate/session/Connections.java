package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.JobLocal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the clients of the sessions used last, so that consecutive lines share a connection, and queries endpoints in
 * parallel.
 */
public final class Connections implements AutoCloseable {

    /** Enough for the standing session, a line with its own session and a background check of each. */
    private static final int KEPT = 8;

    /** As many attempts as ssh and sudo allow. */
    private static final int MAX_TRIES = 3;

    private final Sessions sessions;
    private final EtcdClientFactory clients;
    private final Passwords passwords;

    /** Each job has its own, so that lines at the prompt never close a client that a job uses. The last one is the newest. */
    private final JobLocal<List<Kept>> kept = new JobLocal<>(ArrayList::new, this::close);

    private record Kept(Way way, EtcdClient client) {}

    /**
     * Identifies a client by its settings and files. A client reads its certificates only once, so renewed files need a
     * new one.
     *
     * @param files modification times of the certificate and key files, without missing ones
     */
    private record Way(EtcdSettings settings, List<FileTime> files, TunnelMode tunnel) {

        static Way of(EtcdSettings settings, TunnelMode tunnel) {
            EtcdSettings.Tls tls = settings.tls();
            List<FileTime> files = Stream.of(tls.caCertificate(), tls.certificate(), tls.key())
                    .flatMap(Optional::stream)
                    .flatMap(Way::lastChange)
                    .toList();
            return new Way(settings, files, tunnel);
        }

        /** Empty if the file cannot be read: the client itself reports the reason better. */
        private static Stream<FileTime> lastChange(Path file) {
            try {
                return Stream.of(Files.getLastModifiedTime(file));
            } catch (IOException e) {
                return Stream.empty();
            }
        }
    }

    public Connections(Sessions sessions, EtcdClientFactory clients, PasswordPrompt prompt) {
        this.sessions = sessions;
        this.clients = clients;
        this.passwords = new Passwords(prompt);
    }

    /** Connections without a prompt to ask for a password. */
    public Connections(Sessions sessions, EtcdClientFactory clients) {
        this(sessions, clients, Connections::askNobody);
    }

    private static char[] askNobody(String prompt) {
        throw OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                "a password is required",
                "specify --user name:password or --password-file FILE");
    }

    /** The client of the current session. Asks for the password if one is needed. Callers must not close the client. */
    public EtcdClient client() {
        Session session = sessions.current();
        EtcdClient client = client(passwords.complete(session));
        try {
            // Before any deadline begins: a login to a host may wait for the operator.
            client.fallback().logIn(session.etcd().endpoints());
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
        return passwords.unproven(session) ? loggedIn(session, client) : client;
    }

    /** The settings of the current session, with its password, for clients that need other timeouts. */
    public EtcdSettings settings() {
        client();
        return passwords.complete(sessions.current());
    }

    /** The user of the current session, if it has one. Asks for the password but does not try it: the cluster may be down. */
    public Optional<EtcdSettings.Credentials> login() {
        return passwords
                .complete(sessions.current())
                .credentials()
                .filter(EtcdSettings.Credentials.class::isInstance)
                .map(EtcdSettings.Credentials.class::cast);
    }

    /** Tries the password and asks again while it is refused, so that later lines do not fail because of it. */
    private EtcdClient loggedIn(Session session, EtcdClient first) {
        EtcdClient client = first;
        for (int tried = 1; ; tried++) {
            try {
                client.membership().list(false);
                passwords.prove(session);
                return client;
            } catch (OperatorException e) {
                if (e.failure().refusal() == Refusal.NOT_PERMITTED) {
                    passwords.prove(session);
                }
                if (e.failure().refusal() != Refusal.WRONG_PASSWORD) {
                    // Other problems of the cluster are reported by the call that the line makes itself.
                    return client;
                }
                client = again(session, tried, e);
            }
        }
    }

    private EtcdClient again(Session session, int tried, OperatorException refused) {
        if (tried >= MAX_TRIES || !passwords.canAskAgain()) {
            passwords.forget(session);
            throw refused;
        }
        return client(passwords.askAgain(session));
    }

    /** The client of the standing session; empty if the operator would have to be asked for a password first. */
    public Optional<EtcdClient> clientInBackground() {
        return passwords.completeUnasked(sessions.standing()).map(this::client);
    }

    /** A new client, which the caller closes. Fails if the operator would have to be asked for a password. */
    public EtcdClient openUnasked(Session session) {
        EtcdSettings settings = passwords
                .completeUnasked(session)
                .orElseThrow(() -> OperatorException.of(ExitCode.BAD_ARGUMENTS, "a password is required"));
        requireWholeTls(settings.tls());
        return clients.connect(settings);
    }

    /** Keeps a typed password when the endpoints of its cluster change. */
    void keepPassword(Session before, Session next) {
        passwords.keep(before, next);
    }

    /** Forgets the password that was typed for the user of {@code session}, so that the next call asks again. */
    public void forgetPassword(Session session) {
        passwords.forget(session);
    }

    /** Keeps {@code password}, which a server has accepted, in memory for the user of {@code session}. */
    public void rememberPassword(Session session, String password) {
        passwords.remember(session, password);
    }

    /** Asks for the password of the current session and tries it, if it is not known and a person can answer. */
    public void logIn() {
        Session session = sessions.current();
        boolean asks = session.login().map(Login::password).orElse(null) instanceof Login.Asked;
        if (asks && passwords.canAskAgain()) {
            client();
        }
    }

    /**
     * Asks every endpoint at once.
     *
     * @param deadline for all of them; endpoints that have not answered by then are reported as failed
     * @return one reply for each endpoint, in their order
     */
    public <T> List<Reply<T>> onEach(List<Endpoint> endpoints, Duration deadline, EndpointQuery.Call<T> call)
            throws InterruptedException {
        EtcdClient client = client();
        return EndpointQuery.ask(endpoints, deadline, endpoint -> call.on(client, endpoint));
    }

    private synchronized EtcdClient client(EtcdSettings settings) {
        List<Kept> open = kept.get();
        Way way = Way.of(settings, sessions.current().options().tunnel());
        for (int index = open.size() - 1; index >= 0; index--) {
            if (open.get(index).way().equals(way)) {
                open.add(open.remove(index));
                return open.getLast().client();
            }
        }
        if (open.size() >= KEPT) {
            open.removeFirst().client().close();
        }
        requireWholeTls(settings.tls());
        EtcdClient fresh = clients.connect(settings);
        open.add(new Kept(way, fresh));
        return fresh;
    }

    private static void requireWholeTls(EtcdSettings.Tls tls) {
        if (tls.certificate().isPresent() != tls.key().isPresent()) {
            String given = tls.certificate().isPresent() ? "--cert" : "--key";
            String missing = tls.certificate().isPresent() ? "--key" : "--cert";
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    given + " is specified without " + missing,
                    "specify both the client certificate and its key; to see where each is configured, run"
                            + " context explain");
        }
    }

    @Override
    public void close() {
        close(kept.get());
    }

    private synchronized void close(List<Kept> open) {
        open.forEach(each -> each.client().close());
        open.clear();
    }
}

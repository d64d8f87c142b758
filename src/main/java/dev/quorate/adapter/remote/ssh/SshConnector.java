package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobLocal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Opens connections server by server, and checks the host key of each before logging in. */
record SshConnector(Clients clients, Routes routes, JobLocal<SharedLogins> logins, Secrets secrets, SshLimits limits) {

    private static final ThisMachine MACHINE = ThisMachine.real();

    /**
     * Logs in to the host, or uses a local shell if the host is this machine.
     *
     * @throws OperatorException with one clear reason
     */
    LoginTransport connect(SshSettings settings) throws InterruptedException {
        List<SshHop> route = routes.to(settings);
        Optional<LoginTransport> here = MACHINE.mayBeEndOf(route) ? toThisMachine(route.getLast()) : Optional.empty();
        return here.isPresent() ? here.get() : new Connection(route.getLast(), logIn(route));
    }

    private SshLogin logIn(List<SshHop> route) throws InterruptedException {
        Optional<SshLogin> open = logins.get().at(route).take();
        if (open.isPresent()) {
            return open.get();
        }
        SshHop hop = route.getLast();
        Optional<ControlLink> master = ControlLink.ofOperator(hop);
        // A jump host may allow no session.
        if (master.isEmpty() || !(hop.jumpHost() || master.get().answers(hop.timeout(limits.connect())))) {
            return checkAndLogIn(route, Optional.empty());
        }
        boolean checkedBySsh = hop.ignoredSettings().isEmpty()
                && hop.settings().knownHosts().isEmpty()
                && new TrustedKeys(hop).isListed();
        return checkedBySsh ? throughCheckedMaster(route, master.get()) : checkAndLogIn(route, master);
    }

    private SshLogin checkAndLogIn(List<SshHop> route, Optional<ControlLink> master) throws InterruptedException {
        return atEnd(
                route,
                server -> new LoginAttempt(
                                server, server.reach(secrets), logins.get().at(route), secrets)
                        .run(master));
    }

    /**
     * ssh has checked the host key against the same files when it opened the master. That is enough only if the server cannot be
     * reached again without a question, as behind a jump host that wants a code.
     */
    private SshLogin throughCheckedMaster(List<SshHop> route, ControlLink master) throws InterruptedException {
        try {
            return unattended().checkAndLogIn(route, Optional.of(master));
        } catch (OperatorException e) {
            boolean unreached = e.getCause() instanceof LoginRefusedException || e.getCause() instanceof IOException;
            if (!unreached || e.failure().exitCode() != ExitCode.BAD_CONNECTION) {
                throw e;
            }
            var login = new SshLogin(master, Optional.empty());
            logins.get().at(route).keep(Optional.of(login));
            return login;
        }
    }

    /** The same, without questions to the operator. */
    SshConnector unattended() {
        return new SshConnector(clients, routes, logins, nobody(), limits);
    }

    private static Secrets nobody() {
        return new Secrets(SshQuestions.nobody());
    }

    /**
     * Empty unless it is certain that {@code hop} is this machine. A login that works without a question is preferred to a local
     * shell, so that commands keep the environment that sshd gives them.
     */
    private Optional<LoginTransport> toThisMachine(SshHop hop) throws InterruptedException {
        var server = new ServerAdmission(hop, Optional.empty(), clients, limits);
        ServerContact contact;
        try {
            contact = server.contact(hop.acceptNew());
        } catch (OperatorException e) {
            if (!ConnectFailure.isRefusal(e)) {
                throw e;
            }
            if (MACHINE.isNamedBy(hop)) {
                return Optional.of(new LocalShell(hop));
            }
            throw ConnectFailure.ofLoopback(e);
        }
        boolean own = MACHINE.hasHostKey(contact.key().key());
        if (!own || !contact.trusted()) {
            contact.hangUp();
            return own ? Optional.of(new LocalShell(hop)) : Optional.empty();
        }
        try {
            var attempt = new LoginAttempt(server, contact, logins.get().at(List.of(hop)), nobody());
            return Optional.of(new Connection(hop, attempt.run(Optional.empty())));
        } catch (OperatorException _) {
            return Optional.of(new LocalShell(hop));
        }
    }

    /** The key a host presents, and what is known about it. Logs in to the jump hosts, but not to the host itself. */
    SeenHostKey probe(SshSettings settings) throws InterruptedException {
        return atEnd(routes.to(settings), server -> {
            ServerContact contact = server.contact(false);
            contact.hangUp();
            return new TrustedKeys(server.hop()).check(contact.key());
        });
    }

    boolean knows(SshSettings settings) throws InterruptedException {
        return new TrustedKeys(routes.to(settings).getLast()).isListed();
    }

    /** Whether a host accepts a public key. Logs in to the jump hosts, but not to the host itself. */
    boolean letsIn(SshSettings settings, String publicKey) throws InterruptedException {
        KeyQuestion question = new KeyQuestion(publicKey);
        return atEnd(routes.to(settings), server -> {
            ServerContact contact = server.reach(secrets);
            try {
                if (contact.client().isEmpty()) {
                    return server.openSsh().orElseThrow().letsIn(contact.key(), publicKey);
                }
                Authentication.offer(contact.client().get(), server.hop(), question);
                return question.taken();
            } catch (IOException e) {
                Interruptions.rethrow(e);
                throw ConnectFailure.of(server.hop(), e, limits.connect());
            } finally {
                contact.hangUp();
            }
        });
    }

    /** Work on the last server of a route, reached through the servers before it. */
    @FunctionalInterface
    private interface Arrival<T> {
        T at(ServerAdmission server) throws InterruptedException;
    }

    private <T> T atEnd(List<SshHop> route, Arrival<T> arrival) throws InterruptedException {
        try (SshLogin jump = route.size() == 1 ? null : logIn(route.subList(0, route.size() - 1))) {
            return arrival.at(new ServerAdmission(route.getLast(), Optional.ofNullable(jump), clients, limits));
        }
    }
}

package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.base.concurrent.Rollback;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobScope;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Keeps an operator at a terminal from enabling or disabling authentication by mistake. Scripts are not asked, as in etcdctl.
 */
record AuthGuard(
        Sessions sessions,
        Connections connections,
        EtcdClientFactory clients,
        List<String> watchdogCommand,
        RootLogin rootLogin) {

    /** Lets later commands use the password that the operator has typed for root. */
    @FunctionalInterface
    interface RootLogin {
        void keep(Invocation invocation, Credentials typed);
    }

    /** Tells the operator which clients are affected. */
    @FunctionalInterface
    interface Notice {
        void show(Invocation invocation) throws InterruptedException;
    }

    /**
     * Enables authentication with a trial login. At a terminal, it is disabled again unless the operator then confirms.
     *
     * @param limit how long to wait for that confirmation
     * @param notice runs before the first question
     */
    void enableOnTrial(Invocation invocation, Duration limit, Notice notice) throws InterruptedException {
        AuthTrial trial =
                new AuthTrial(clients, connections.settings(), UUID.randomUUID().toString());
        if (trial.isEnabled()) {
            return;
        }
        notice.show(invocation);
        ask(invocation, "clients that do not log in will be refused");
        EtcdSettings login = login(invocation, trial.settings());
        RootUser.giveRole(connections.client().access());
        AuthWatchdog watchdog = AuthWatchdog.start(watchdogCommand, trial, login, invocation::note);
        try {
            trial.enable(login);
            if (invocation.interactive()) {
                watchdog.countDown(limit);
                keepIfConfirmed(invocation, limit, trial, login);
            }
        } finally {
            watchdog.end(trial.undoFailed().get());
        }
    }

    /** The login of the session if it has one, else root with the password that the operator types. */
    private static EtcdSettings login(Invocation invocation, EtcdSettings session) {
        if (session.credentials().isPresent() || !invocation.interactive()) {
            return session;
        }
        String alternative =
                session.tls().certificate().isPresent() ? " (leave empty to log in with the client certificate)" : "";
        String password =
                new String(ReplayNotes.unnoted(() -> invocation.readSecret("Password for root" + alternative + ": ")));
        return password.isEmpty() ? session : session.withCredentials(new Credentials(RootUser.NAME, password));
    }

    private void keepIfConfirmed(Invocation invocation, Duration limit, AuthTrial trial, EtcdSettings login)
            throws InterruptedException {
        boolean confirmed;
        try (Rollback rollback = trial.rollback(login)) {
            invocation.note("authentication is enabled and the login works; check your clients now");
            confirmed = new Confirmation(invocation)
                    .within(
                            limit,
                            "Keep authentication enabled? It will be disabled in " + DurationText.text(limit)
                                    + " unless you confirm. (yes/no) ");
            if (confirmed) {
                rollback.cancel();
            }
        }
        // A yes to a console that was suspended can come after the watchdog has acted.
        if (!confirmed || !trial.isEnabled()) {
            throw OperatorException.of(
                    ExitCode.INTERRUPTED,
                    "authentication was disabled again because you did not confirm",
                    "to allow more time, run: auth enable --confirm-within 10m");
        }
        if (sessions.current().login().isEmpty() && login.credentials().orElse(null) instanceof Credentials typed) {
            stayLoggedIn(invocation, typed);
        }
    }

    /** The password must not reach another cluster than the one for which it was typed. */
    private void stayLoggedIn(Invocation invocation, Credentials typed) {
        if (sessions.atPrompt() && !JobScope.isActive() && sessions.current().hasEndpointsOf(sessions.standing())) {
            rootLogin.keep(invocation, typed);
        } else {
            invocation.note("to log in, add --user root to later commands");
        }
    }

    void beforeDisabling(Invocation invocation) {
        if (invocation.interactive() && isDisabled()) {
            invocation.note("authentication is already disabled");
            return;
        }
        ask(invocation, "every client that can reach the cluster will be able to read and change everything");
    }

    /** False if that is not known: etcd 3.4 has no such call, and later versions answer only root. */
    private boolean isDisabled() {
        Access access = connections.client().access();
        try {
            return !access.status().enabled();
        } catch (OperatorException _) {
            return false;
        }
    }

    private static void ask(Invocation invocation, String consequence) {
        new Confirmation(invocation).atTerminal(new Risk.Disruption(consequence));
    }
}

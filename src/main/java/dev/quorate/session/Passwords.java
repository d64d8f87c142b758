package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.kernel.command.ReplayNotes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the password of a session's user: given, in a file, or asked for once and kept in memory. */
final class Passwords {

    private record Account(List<Endpoint> endpoints, Optional<String> route, String user) {}

    /** @param proven whether a server has accepted it */
    private record Typed(String password, boolean proven) {}

    private final PasswordPrompt prompt;
    private final Map<Account, Typed> typed = new ConcurrentHashMap<>();

    Passwords(PasswordPrompt prompt) {
        this.prompt = prompt;
    }

    boolean canAskAgain() {
        return prompt.person();
    }

    /** The session's settings with credentials, if it has a user; asks for the password if it is not known. */
    EtcdSettings complete(Session session) {
        return completeUnasked(session).orElseGet(() -> ask(session, ""));
    }

    /** As {@link #complete}, after the password typed before was refused. */
    EtcdSettings askAgain(Session session) {
        forget(session);
        return ask(session, "The password is incorrect. ");
    }

    private EtcdSettings ask(Session session, String before) {
        Account account = account(session);
        String password =
                new String(ReplayNotes.unnoted(() -> prompt.ask(before + "Password for " + account.user() + ": ")));
        ReplayNotes.current()
                .warn(
                        "it asks for the password of the login; without a terminal, run the script with --password-file FILE");
        typed.put(account, new Typed(password, false));
        return with(session, account.user(), password);
    }

    /** As {@link #complete}, but empty if the operator would have to be asked. */
    Optional<EtcdSettings> completeUnasked(Session session) {
        if (session.login().isEmpty()) {
            return Optional.of(session.etcd());
        }
        Login login = session.login().get();
        return password(session, login).map(password -> with(session, login.user(), password));
    }

    /** Whether the session's password was typed and no server has accepted it yet. */
    boolean unproven(Session session) {
        boolean asked = session.login()
                .filter(login -> login.password() instanceof Login.Asked)
                .isPresent();
        Typed known = asked ? typed.get(account(session)) : null;
        return known != null && !known.proven();
    }

    /** Records that a server accepted the session's password. */
    void prove(Session session) {
        typed.computeIfPresent(account(session), (account, known) -> new Typed(known.password(), true));
    }

    void remember(Session session, String accepted) {
        typed.put(account(session), new Typed(accepted, true));
    }

    /** Lets the password that was typed for {@code before} apply to {@code next} too, if both have the same user. */
    void keep(Session before, Session next) {
        Typed known = typed.get(account(before));
        if (known != null && before.login().equals(next.login())) {
            typed.put(account(next), known);
        }
    }

    /** Forgets the password that was typed for the session's user. */
    void forget(Session session) {
        typed.remove(account(session));
    }

    private Optional<String> password(Session session, Login login) {
        return switch (login.password()) {
            case Login.Given given -> Optional.of(given.password());
            case Login.InFile inFile -> Optional.of(new String(SecretFile.firstLine("password", inFile.file())));
            case Login.Asked() ->
                Optional.ofNullable(typed.get(account(session))).map(Typed::password);
        };
    }

    private static Account account(Session session) {
        String user = session.login().map(Login::user).orElse("");
        return new Account(session.etcd().endpoints(), session.etcd().route(), user);
    }

    private static EtcdSettings with(Session session, String user, String password) {
        return session.etcd().withCredentials(new Credentials(user, password));
    }
}

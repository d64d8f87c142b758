package dev.quorate.session;

import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** The logins with which Quorate itself connects: that of the console, and that of a saved context. */
public record KeptLogin(ContextStore contexts, SessionResolver resolver, Sessions sessions, Connections connections) {

    /** Lets later commands of the console use {@code login}, which the cluster has accepted. */
    public void logIn(Credentials login) {
        Session next = resolver.with(sessions.standing(), SettingName.USER, login.user());
        connections.rememberPassword(next, login.password());
        sessions.change(next);
    }

    /** The saved context of the cluster that the running command talks to. */
    public Optional<String> context() {
        Session current = sessions.current();
        return current.cluster()
                .flatMap(contexts::find)
                .filter(saved -> resolver.shareAddress(current, resolver.using(sessions.standing(), saved)))
                .map(Context::name);
    }

    /** Makes {@code login} that of {@code context}, for new consoles and for scripts. */
    public void keep(String context, Credentials login) {
        contexts.saveLogin(context, login.user(), login.password());
    }

    /**
     * Follows a new password on the cluster that the running command talks to.
     *
     * @param context of that cluster
     * @param notes receives what was updated, and what the operator must update
     */
    public void follow(Optional<String> context, Credentials changed, Consumer<String> notes) {
        context.flatMap(contexts::find).ifPresent(saved -> followInContext(saved, changed, notes));
        Session standing = sessions.standing();
        boolean sameCluster = context.isPresent()
                ? context.equals(standing.cluster())
                : sessions.current().hasEndpointsOf(standing);
        Optional<Login> own = standing.login().filter(login -> login.user().equals(changed.user()));
        if (sameCluster && own.isPresent() && own.get().password() instanceof Login.Asked) {
            connections.rememberPassword(standing, changed.password());
        }
    }

    /** A file that the operator has named is not ours to write. */
    private void followInContext(Context saved, Credentials changed, Consumer<String> notes) {
        Optional<Path> file = saved.values().find(SettingName.PASSWORD_FILE).map(Path::of);
        if (file.isEmpty() || !saved.values().find(SettingName.USER).equals(Optional.of(changed.user()))) {
            return;
        }
        String outdated = "warning: the context %s has the old password; write the new one to %s"
                .formatted(saved.name(), file.get());
        if (!file.get().equals(contexts.passwordFile(saved.name()))) {
            notes.accept(outdated);
            return;
        }
        try {
            keep(saved.name(), changed);
            notes.accept("the context " + saved.name() + " now has the new password");
        } catch (OperatorException _) {
            notes.accept(outdated); // the password has been changed all the same
        }
    }
}

package dev.quorate.session;

import dev.quorate.adapter.etcd.EtcdSettings;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Manages the saved contexts of clusters that the console itself creates and removes. */
public record ClusterContexts(
        ContextStore contexts, SessionResolver resolver, Sessions sessions, Connections connections) {

    /**
     * Saves how to connect to the cluster {@code name} and switches the session to it. Other settings of its context
     * are kept, and so is the login if the session was already connected to that cluster.
     *
     * @param notes receives what has changed in the session
     */
    public void use(String name, EtcdSettings settings, Consumer<String> notes) {
        Optional<Context> present = contexts.find(name);
        SettingValues values = present.map(Context::values).orElse(SettingValues.NONE);
        Context context = new Context(name, connecting(values, settings));
        if (!present.equals(Optional.of(context))) {
            contexts.save(context);
        }
        if (!contexts.current().equals(Optional.of(context))) {
            contexts.use(name);
        }
        Session before = sessions.standing();
        Session next = following(before, context);
        sessions.change(next);
        if (before.cluster().equals(next.cluster())) {
            resolver.differences(before, next).forEach(change -> notes.accept("changed the session's " + change));
        } else if (!contexts.isDefault(name)) {
            notes.accept("this script now uses %1$s; to use it afterwards too, run: use %1$s".formatted(name));
        } else if (before.layers().base().isPresent()
                || !before.layers()
                        .set()
                        .only(SettingName.Part.CONNECTION)
                        .words()
                        .isEmpty()) {
            notes.accept("switched from %s to %s; to switch back, run: use %s"
                    .formatted(before.shownName(), name, before.cluster().orElse("-")));
        }
        if (before.login().isPresent() && next.login().isEmpty()) {
            notes.accept("the login as %s does not apply to %s; to log in, run: set user NAME"
                    .formatted(before.login().get().user(), name));
        }
    }

    /**
     * Saves the first context of a cluster that a command has joined on its way. It becomes the default, and the session follows, only if
     * no other cluster is selected.
     */
    public void add(String name, EtcdSettings settings, Consumer<String> notes) {
        Context context = new Context(name, connecting(SettingValues.NONE, settings));
        contexts.saveForLater(context);
        notes.accept(
                contexts.isDefault(name)
                        ? "saved the context %s, and made it the default".formatted(name)
                        : "saved the context %1$s; to select it, run: use %1$s".formatted(name));
        Session before = sessions.standing();
        Session fresh = resolver.using(before, context);
        Session next = sessions.atPrompt() ? fresh : resolver.keepingLogin(before, fresh);
        // A context ignores a password from the environment, which a running script may still need.
        if (!before.hasChosenCluster() && next.login().equals(before.login())) {
            connections.keepPassword(before, next);
            sessions.change(next);
        }
    }

    public ClusterLogins logins() {
        return new ClusterLogins(resolver, sessions, connections);
    }

    /** A password must not be sent to another cluster. A shared endpoint shows that it is the same one under a new name. */
    private Session following(Session before, Context context) {
        Session fresh = resolver.using(before, context);
        boolean sameName = before.cluster().equals(fresh.cluster());
        if (!sameName && !resolver.shareAddress(before, fresh)) {
            return sessions.lastOn(context.name())
                    .map(last -> resolver.withLoginOf(last, fresh))
                    .orElse(fresh);
        }
        Session next = resolver.keepingLogin(before, sameName ? resolver.reloaded(before, context) : fresh);
        connections.keepPassword(before, next);
        return next;
    }

    /**
     * Saves how to connect to the cluster {@code name} after its addresses have changed, if there is a context of it. The session
     * follows if it uses that context.
     */
    public void update(String name, EtcdSettings settings, Consumer<String> notes) {
        if (sessions.standing().cluster().equals(Optional.of(name))) {
            use(name, settings, notes);
            return;
        }
        contexts.find(name)
                .ifPresent(context -> contexts.save(new Context(name, connecting(context.values(), settings))));
    }

    /**
     * How to connect to the cluster {@code name}: as the session does if it uses that context, else as the context
     * says.
     */
    public Optional<EtcdSettings> connection(String name) {
        Session current = sessions.current();
        if (current.cluster().filter(name::equals).isPresent()) {
            return Optional.of(current.etcd());
        }
        return contexts.find(name)
                .map(context -> resolver.using(sessions.standing(), context).etcd());
    }

    /** Deletes the context {@code name}. A session that uses it goes on without a context. */
    public void forget(String name, Consumer<String> notes) {
        boolean standing = sessions.standing().cluster().equals(Optional.of(name));
        if (contexts.find(name).isPresent()) {
            contexts.delete(name);
        }
        if (standing) {
            sessions.change(resolver.withoutContext(sessions.standing()));
            notes.accept(left(name));
        }
    }

    /** Deletes the context {@code name} for another cluster of that name, to which the running command must not send its login. */
    public void release(String name) {
        forget(name, _ -> {});
        if (sessions.current().cluster().equals(Optional.of(name))) {
            sessions.changeLine(resolver.withoutContext(sessions.current()));
        }
    }

    /** The note for a session whose context was deleted. */
    public static String left(String name) {
        return "the session is no longer connected to " + name
                + "; to choose a cluster, run 'use NAME' or 'connect ENDPOINTS'";
    }

    private static SettingValues connecting(SettingValues before, EtcdSettings settings) {
        String endpoints = settings.endpoints().stream().map(String::valueOf).collect(Collectors.joining(","));
        SettingValues values = before.with(SettingName.ENDPOINTS, endpoints);
        values = settings.route().isPresent()
                ? values.with(SettingName.STATEFULSET, settings.route().get())
                : values.without(SettingName.STATEFULSET);
        values = withFile(values, SettingName.CACERT, settings.tls().caCertificate());
        values = withFile(values, SettingName.CERT, settings.tls().certificate());
        values = withFile(values, SettingName.KEY, settings.tls().key());
        return settings.tls().skipVerify()
                ? values.with(SettingName.INSECURE_SKIP_TLS_VERIFY, "true")
                : values.without(SettingName.INSECURE_SKIP_TLS_VERIFY);
    }

    private static SettingValues withFile(SettingValues values, SettingName name, Optional<Path> file) {
        return file.map(path -> values.with(name, path.toAbsolutePath().toString()))
                .orElse(values.without(name));
    }
}

package dev.quorate.session;

import dev.quorate.adapter.etcd.EtcdSettings;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/** Manages the saved contexts of clusters that the console itself creates and removes. */
public record ClusterContexts(ContextStore contexts, SessionResolver resolver, Sessions sessions) {

    /**
     * Saves how to connect to the cluster {@code name} and switches the session to it. Other settings of its context
     * are kept.
     *
     * @return the context that the session used before, if it was a different one
     */
    public Optional<String> use(String name, EtcdSettings settings) {
        Optional<String> before = sessions.standing().cluster().filter(standing -> !standing.equals(name));
        Optional<Context> present = contexts.find(name);
        SettingValues values = present.map(Context::values).orElse(SettingValues.NONE);
        Context context = new Context(name, connecting(values, settings));
        if (!present.equals(Optional.of(context))) {
            contexts.save(context);
        }
        if (!contexts.current().equals(Optional.of(context))) {
            contexts.use(name);
        }
        sessions.change(resolver.using(sessions.standing(), context));
        return before;
    }

    /**
     * Saves how to connect to the cluster {@code name} after its addresses have changed, if there is a context of it. The session
     * follows if it uses that context.
     */
    public void update(String name, EtcdSettings settings) {
        if (sessions.standing().cluster().equals(Optional.of(name))) {
            use(name, settings);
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
    public void forget(String name) {
        boolean standing = sessions.standing().cluster().equals(Optional.of(name));
        if (contexts.find(name).isPresent()) {
            contexts.delete(name);
        }
        if (standing) {
            sessions.change(resolver.withoutContext(sessions.standing()));
        }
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

package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether the user and the certificates that the operator has given apply to a cluster that a command names, or whose file it has. */
public record ClusterLogins(SessionResolver resolver, Sessions sessions, Connections connections) {

    private static final Set<SettingName> LOGIN =
            Set.of(SettingName.USER, SettingName.PASSWORD, SettingName.PASSWORD_FILE);

    /** The user for the cluster {@code name}, with the password; may ask for it. The password of another cluster is never used. */
    public Optional<EtcdSettings.Credentials> user(String name, List<Endpoint> members) {
        if (isSessionFor(name, members, SettingName.USER)) {
            return connections.login();
        }
        SettingValues own = ofCommand().without(setting -> !LOGIN.contains(setting));
        if (!own.has(SettingName.USER)) {
            return Optional.empty();
        }
        // The name stands for the endpoints, so that a typed password is remembered for this cluster alone.
        Session other = resolver.using(sessions.standing(), new Context(name, SettingValues.NONE));
        return sessions.under(
                resolver.overlay(other, own).withEndpoints(List.of(new Endpoint(name))), connections::login);
    }

    /** The TLS files for the cluster {@code name}, which is being joined. */
    public EtcdSettings.Tls certificates(String name, List<Endpoint> members) {
        boolean given = ofCommand().has(SettingName.CACERT) || ofCommand().has(SettingName.CERT);
        return given || isSessionFor(name, members, SettingName.CACERT)
                ? sessions.current().etcd().tls()
                : EtcdSettings.Tls.NONE;
    }

    /** The standing session, which the running command has switched to a cluster, with the user that the command had for that cluster. */
    public Session standingWithUser() {
        Session standing = sessions.standing();
        if (standing.login().isPresent()) {
            return standing;
        }
        return standing.cluster()
                .flatMap(name -> user(name, standing.etcd().endpoints()))
                .map(user -> resolver.overlay(
                        standing,
                        SettingValues.NONE
                                .with(SettingName.USER, user.user())
                                .with(SettingName.PASSWORD, user.password())))
                .orElse(standing);
    }

    /** If a script or a command has chosen no cluster, its own {@code setting} is meant for any. That of the environment is not. */
    private boolean isSessionFor(String name, List<Endpoint> members, SettingName setting) {
        Session session = sessions.current();
        if (session.cluster().isPresent()) {
            return session.cluster().get().equals(name);
        }
        if (!session.hasChosenCluster()) {
            return !sessions.atPrompt()
                    && (session.layers().line().has(setting)
                            || session.layers().set().has(setting));
        }
        List<String> addresses = members.stream().map(Protection::address).toList();
        return session.etcd().route().isEmpty()
                && session.etcd().endpoints().stream().map(Protection::address).anyMatch(addresses::contains);
    }

    /** The flags of the command itself, without those of the script that contains it. */
    private SettingValues ofCommand() {
        SettingValues line = sessions.current().layers().line();
        return line.without(name ->
                line.find(name).equals(sessions.standing().layers().line().find(name)));
    }
}

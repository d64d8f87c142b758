package dev.quorate.cluster.clients;

import dev.quorate.model.application.Application;
import dev.quorate.model.application.ConnectionSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A step in replacing the CA that clients and members trust.
 *
 * @param authorities the file on this machine with both CAs
 */
public record TrustChange(Kind kind, Path authorities) implements ClientChange {

    public enum Kind {
        /** Members trust both CAs. */
        ADD_AUTHORITY,
        /** Members present certificates from the new CA. */
        NEW_SERVER_CERTIFICATES,
        /** Members trust only the new CA. */
        DROP_AUTHORITY
    }

    @Override
    public boolean endsOldAccess() {
        return kind != Kind.ADD_AUTHORITY;
    }

    @Override
    public List<String> effect() {
        return List.of(
                switch (kind) {
                    case ADD_AUTHORITY ->
                        "Clients keep working during this step. Afterwards they need a new CA file, and later a new certificate.";
                    case NEW_SERVER_CERTIFICATES ->
                        ("A client that trusts only the old CA will fail when it next connects. Before you continue, give every"
                                        + " client the CA file %s, which has both CAs.")
                                .formatted(authorities);
                    case DROP_AUTHORITY ->
                        "A client with a certificate from the old CA will be refused. Before you continue, give every client its"
                                + " new certificate, which 'pki export NAME --format files --to DIRECTORY' writes.";
                });
    }

    @Override
    public Optional<String> advice(Application application) {
        ConnectionSettings settings = application.settings();
        return switch (kind) {
            case ADD_AUTHORITY -> Optional.empty();
            case NEW_SERVER_CERTIFICATES ->
                Optional.of(replace(application, "CA file", settings.authority(), Application.Trait.REREADS_AUTHORITY));
            case DROP_AUTHORITY ->
                Optional.of(replace(
                        application,
                        "certificate and key",
                        settings.certificate().equals(settings.key())
                                ? settings.key()
                                : settings.certificate() + ", " + settings.key(),
                        Application.Trait.REREADS_CERTIFICATE));
        };
    }

    private static String replace(Application application, String file, String setting, Application.Trait rereads) {
        String replace = "Replace its " + file + (setting.isEmpty() ? "" : " (" + setting + ")");
        if (application == Application.KUBERNETES) {
            // The rotation pauses for a restart, which is its only sign that an API server has the files.
            return replace + ", and restart the API servers, unless you have done both since the previous step.";
        }
        String then = application.has(rereads)
                ? ". It loads the files again for each connection, and needs no restart."
                : ", and " + application.toRestart() + ".";
        return replace + then + " Without etcd, it " + application.withoutEtcd() + ".";
    }
}

package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AuthorityRequest;
import dev.quorate.adapter.x509.FileNames;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.adapter.x509.foreign.RequestFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.pki.PkiStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The authority that a {@code pki init} command describes. */
final class NewAuthority {

    static final AuthorityRequest DEFAULT = AuthorityRequest.of(Subject.ofCommonName("etcd CA"));

    private final AuthorityCommands.Flags flags;
    private final Optional<RequestFile> file;
    private final AuthorityRequest request;

    /** @param base the authority in the cluster file, else {@link #DEFAULT} */
    NewAuthority(Invocation invocation, AuthorityRequest base) {
        flags = AuthorityCommands.Flags.of(invocation);
        file = flags.from().map(RequestFile::read);
        request = new AuthorityRequest(
                flags.subject().or(() -> file.map(RequestFile::subject)).orElse(base.subject()),
                flags.keyType().or(() -> file.flatMap(RequestFile::keyType)).orElse(base.keyType()),
                flags.days().orElse(base.validity()),
                flags.pathLength().map(PkiValues.PathLength::number).orElse(base.pathLength()),
                flags.names().isEmpty() ? base.names() : flags.names(),
                PkiFlags.distribution(invocation, base.distribution()),
                invocation.get(PkiFlags.DIGEST).or(base::digest));
    }

    AuthorityRequest request() {
        return request;
    }

    FileNames files() {
        return new FileNames(flags.certificateFile(), flags.keyFile());
    }

    boolean encrypted() {
        return flags.encrypt();
    }

    void requireRoom(PkiStore store, boolean replace) {
        if (store.hasAuthority() && !replace) {
            throw taken(store, "use --replace to create a new CA");
        }
    }

    /** @param way how to replace it anyway */
    static OperatorException taken(PkiStore store, String way) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "a CA already exists in " + store.directory() + ": "
                        + store.authorityCertificate().subject(),
                way + "; the old CA is then moved aside, and certificates signed by the old CA will not be valid"
                        + " under the new CA");
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>(file.map(RequestFile::mistakes).orElse(List.of()));
        KeyAdvice.of(request.keyType()).ifPresent(notes::add);
        return notes;
    }

    PropertiesView preview(PkiStore store) {
        return PropertiesView.of(
                new PropertiesView.Property(
                        "would make",
                        store.directory().resolve(flags.certificateFile()).toString()),
                new PropertiesView.Property("subject", request.subject().toString()),
                new PropertiesView.Property("key", request.keyType().word()),
                new PropertiesView.Property(
                        "days", Long.toString(request.validity().toDays())));
    }
}

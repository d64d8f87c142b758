package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.model.application.PatroniSystemId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The settings and system IDs that Patroni clusters had before one recovery, where they differ from the restored ones. The operator needs these files after
 * the recovery, so they are never deleted.
 *
 * @param token of the recovery
 */
public record SavedSettings(ClusterDirectory cluster, String token) {

    private static final int MAX_NAME = 60;

    /** Each file has the pause, so that applying it does not resume Patroni. */
    public void save(ApplicationData restored, PresentState present) {
        for (PatroniScope scope : restored.patroni()) {
            present.changes(scope)
                    .filter(changes -> !changes.settings().isEmpty())
                    .ifPresent(changes -> write(file(scope), changes.present().withPause()));
            present.systemId(scope)
                    .filter(now ->
                            scope.systemId().filter(old -> !old.equals(now)).isPresent())
                    .ifPresent(now -> write(idFile(scope), now.value()));
        }
    }

    private static void write(Path file, String text) {
        try {
            AtomicFile.write(file, text + "\n");
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot save the present settings of Patroni to " + file, e);
        }
    }

    Optional<Path> find(PatroniScope scope) {
        return Optional.of(file(scope)).filter(Files::exists);
    }

    /** Empty if none was saved, or it cannot be read. */
    Optional<PatroniSystemId> systemId(PatroniScope scope) {
        try {
            String saved = Files.readString(idFile(scope)).strip();
            return scope.initialize().flatMap(key -> PatroniSystemId.of(key.key(), saved));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private Path idFile(PatroniScope scope) {
        return file(scope, PatroniSystemId.KEY, "txt");
    }

    private Path file(PatroniScope scope) {
        return file(scope, PatroniScope.CONFIG, "json");
    }

    private Path file(PatroniScope scope, String key, String extension) {
        String name = Excerpt.of(scope.prefix().replaceAll("\\W+", "-"), MAX_NAME);
        UUID unique = UUID.nameUUIDFromBytes(Bytes.of(token + scope.prefix()).toArray());
        return cluster.directory()
                .toAbsolutePath()
                .resolve("patroni")
                .resolve("%s%s%x.%s".formatted(key, name, unique.getMostSignificantBits(), extension));
    }
}

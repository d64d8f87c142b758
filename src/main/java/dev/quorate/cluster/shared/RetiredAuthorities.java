package dev.quorate.cluster.shared;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.time.PointInTime;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The CAs that rotations have replaced, by the checksums of their public keys. They show another machine that its {@code pki} directory is out
 * of date: it would take the new certificates of the members for a fault.
 */
record RetiredAuthorities(ClusterDirectory directory) {

    private PkiStore store() {
        return PkiStore.at(directory.pki(), Clock.systemUTC());
    }

    private AuthorityRotation rotation() {
        return new AuthorityRotation(store(), Clock.systemUTC());
    }

    /** The lines of {@code earlier}, and those of the rotation on this machine. */
    String addedTo(String earlier) {
        return SharedFiles.lines(
                Stream.concat(earlier.lines(), rotation().retired().stream().map(RetiredAuthorities::checksum))
                        .distinct());
    }

    /** A machine that has the new CA too keeps its directory, because it can continue the rotation. */
    boolean includeOwn(SharedRecord record) {
        List<String> retired = record.files()
                .text(StateFile.RETIRED_AUTHORITIES)
                .orElse("")
                .lines()
                .toList();
        return !retired.isEmpty()
                && store().hasAuthority()
                && !rotation().isOpen()
                && retired.contains(checksum(store().authorityCertificate()));
    }

    private static String checksum(Certificate authority) {
        return Sha256.of(authority.x509().getPublicKey().getEncoded());
    }

    /** Renames the {@code pki} directory if {@code record} has retired its CA. */
    void moveOwnAside(SharedRecord record, Consumer<String> notes) {
        if (!includeOwn(record)) {
            return;
        }
        Path aside = directory
                .pki()
                .resolveSibling("pki.retired-"
                        + PointInTime.inFileName(Clock.systemUTC().instant()));
        try {
            Files.move(directory.pki(), aside);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot rename " + directory.pki(), e);
        }
        notes.accept(
                "moved the old CA and its certificates to %s; to issue certificates here, import the new CA with 'pki import'"
                        .formatted(aside));
    }
}

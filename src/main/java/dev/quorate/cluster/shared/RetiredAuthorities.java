package dev.quorate.cluster.shared;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.job.Tolerated;
import dev.quorate.base.time.PointInTime;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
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

    /** Whether the members trust only other CAs, as those of a cluster do that a colleague has created. False if that cannot be read. */
    boolean isOwnUnknownTo(HostRecords hosts, ClusterSpec cluster) {
        if (!store().hasAuthority()) {
            return false;
        }
        List<String> trusted = hosts.hosts().stream()
                .filter(host -> host.record().isPresent())
                .flatMap(host -> trustedBy(host.node()).stream())
                .map(RetiredAuthorities::checksum)
                .toList();
        return !trusted.isEmpty()
                && PemFiles.certificates(ClientSettings.authority(cluster, store())).stream()
                        .map(RetiredAuthorities::checksum)
                        .noneMatch(trusted::contains);
    }

    private static List<Certificate> trustedBy(Node node) {
        Optional<Path> file = node.settings()
                .path(Setting.TRUSTED_CA_FILE)
                .or(() -> node.settings().path(Setting.PEER_TRUSTED_CA_FILE));
        try {
            return file.isEmpty()
                    ? List.of()
                    : PemFiles.chain(node.host().files().read(file.get()))
                            .map(CertificateChain::certificates)
                            .orElse(List.of());
        } catch (OperatorException e) {
            Tolerated.failure("read the CAs that " + node.name() + " trusts", e);
            return List.of();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Renames the {@code pki} directory. */
    void moveOwnAside(Consumer<String> notes) {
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

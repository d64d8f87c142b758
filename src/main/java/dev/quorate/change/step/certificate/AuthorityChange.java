package dev.quorate.change.step.certificate;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.change.step.host.OperatorFiles;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the CA files of a host that would get a CA unrelated to the valid one that they have. Clients that trust the present CA,
 * or that have certificates from it, would be locked out. A rotation is no such change, because it keeps both CAs for a while.
 */
record AuthorityChange(HostCertificates member) {

    /** The CA files among {@code files} whose valid CA would be lost. */
    List<NodeFile> among(List<NodeFile> files) throws InterruptedException {
        List<NodeFile> replaced = new ArrayList<>();
        for (NodeFile file : member.onlyAuthorities().files()) {
            if (files.contains(file)) {
                List<Certificate> present = validAt(member.layout().host(), file.target());
                if (!present.isEmpty() && !areRelated(present, stored(file))) {
                    replaced.add(file);
                }
            }
        }
        return replaced;
    }

    /**
     * Refuses to replace the CA on a host that is not joining a running cluster, unless another member shows that the cluster uses the CA of this
     * machine. A CA that the cluster file imports can only be compared after the import.
     */
    Optional<StepState.Blocked> refusal(List<NodeFile> replaced, List<NodeLayout> members) throws InterruptedException {
        NodeLayout layout = member.layout();
        boolean imports = ClusterAuthority.of(layout.spec()).stream()
                .anyMatch(authority -> authority.settings().source().isPresent());
        for (NodeFile file : !layout.joins() && !members.isEmpty() ? replaced : List.<NodeFile>of()) {
            if (!(imports && stored(file).isEmpty()) && !isInUse(file, members)) {
                return Optional.of(new StepState.Blocked(
                        "%s on %s contains a CA that this machine does not have, and replacing it would lock out all clients"
                                .formatted(file.target(), layout.host().name()),
                        ("if a colleague has that CA, import it with 'pki import'; to keep the certificates of the hosts, run 'cluster adopt %s --hosts %s --force --copy-certificate';"
                                        + " to use a new CA instead, first move that file away on every host")
                                .formatted(layout.spec().name(), layout.member().sshHost())));
            }
        }
        return Optional.empty();
    }

    private static boolean isInUse(NodeFile file, List<NodeLayout> members) throws InterruptedException {
        for (NodeLayout other : members) {
            for (Path trusted : new ClusterCertificates(other.spec()).trusted()) {
                if (areRelated(validAt(other.host(), trusted), stored(file))) {
                    return true;
                }
            }
        }
        return false;
    }

    static List<Certificate> validAt(Host host, Path file) throws InterruptedException {
        Instant now = Clock.systemUTC().instant();
        return host.files().present(file).flatMap(found -> PemFiles.chain(found.content())).stream()
                .flatMap(chain -> chain.certificates().stream())
                .filter(certificate -> certificate.validity().holdsAt(now))
                .toList();
    }

    /** None if the CA is still to be created. */
    static List<Certificate> stored(NodeFile file) {
        return Files.exists(file.source())
                ? PemFiles.chain(OperatorFiles.read(file.source()))
                        .map(CertificateChain::certificates)
                        .orElse(List.of())
                : List.of();
    }

    static boolean areRelated(List<Certificate> present, List<Certificate> wanted) {
        return present.stream()
                .anyMatch(one -> wanted.stream()
                        .anyMatch(other -> one.equals(other) || one.isSignedBy(other) || other.isSignedBy(one)));
    }
}

package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.model.spec.ClusterCertificates;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is wrong with the certificates on the host of a member.
 *
 * @param rejected one sentence for each certificate that is not signed by the CA that must trust it
 */
record CertificateFindings(List<ExpiredCertificate> expired, List<String> rejected) {

    /** @param authorities the CAs that sign the certificates of all members; empty if they are not known */
    static CertificateFindings of(NodeLayout layout, List<Certificate> authorities, Instant now)
            throws InterruptedException {
        ClusterCertificates places = new ClusterCertificates(layout.spec());
        String name = layout.member().name();
        List<ExpiredCertificate> expired = new ArrayList<>();
        List<String> rejected = new ArrayList<>();
        Optional<CertificateChain> trusted =
                places.trusted().isPresent() ? read(layout, places.authority()) : Optional.empty();
        trusted.ifPresent(chain -> expired.addAll(
                ExpiredCertificate.in(chain, name, places.authority().toString(), now)));
        if (!authorities.isEmpty()
                && trusted.filter(chain -> new CertificateChain(authorities)
                                .anchor(chain.certificates())
                                .isEmpty())
                        .isPresent()) {
            rejected.add("%s: %s does not contain the CA of the cluster".formatted(name, places.authority()));
        }
        for (Path file : places.served(layout.member()).stream()
                .map(ClusterCertificates.Pair::certificate)
                .sorted()
                .toList()) {
            Optional<CertificateChain> own = read(layout, file);
            own.ifPresent(chain -> expired.addAll(ExpiredCertificate.in(chain, name, file.toString(), now)));
            if (!authorities.isEmpty()
                    && own.filter(chain -> chain.anchor(authorities).isEmpty()).isPresent()) {
                rejected.add("%s: %s is not signed by the CA of the cluster".formatted(name, file));
            }
        }
        return new CertificateFindings(expired, rejected);
    }

    private static Optional<CertificateChain> read(NodeLayout layout, Path file) throws InterruptedException {
        return layout.host().files().present(file).flatMap(found -> PemFiles.chain(found.content()));
    }
}

package dev.quorate.change.step.certificate;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.change.step.host.OperatorFiles;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.ExternalRenewal;
import dev.quorate.model.pki.FormerAuthorities;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterCertificates.Pair;
import dev.quorate.model.spec.MemberUrls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The certificate files that belong on the host of a member. A working certificate of a {@link FormerAuthorities former CA} is
 * left there: clients that trust only that CA would refuse any other. So is a working certificate that another tool gave an
 * adopted member after the store issued its own.
 *
 * @param store the cluster's store
 * @param files what a host without certificates gets
 * @param keepsPeer whether a certificate that only peers see is kept too, for members that do not trust the new CA yet
 */
public record HostCertificates(NodeLayout layout, PkiStore store, List<NodeFile> files, boolean keepsPeer) {

    public HostCertificates {
        files = List.copyOf(files);
    }

    /** @param authority the file with the CAs that the client port trusts */
    public static HostCertificates of(NodeLayout layout, PkiStore store, Path authority) {
        Path trusted = AuthorityRotation.forMembers(store, authority);
        return new HostCertificates(layout, store, layout.certificates(store.directory(), trusted), true);
    }

    /** Only the certificates of the CAs. */
    public HostCertificates onlyAuthorities() {
        List<Path> targets = Stream.concat(
                        ClusterAuthority.of(layout.spec()).stream().map(ClusterAuthority::nodeFile),
                        places().authorityCopy(layout.member()).stream())
                .toList();
        return new HostCertificates(
                layout,
                store,
                files.stream().filter(file -> targets.contains(file.target())).toList(),
                keepsPeer);
    }

    public HostCertificates replacingPeer() {
        return new HostCertificates(layout, store, files, false);
    }

    /** The files to install: all but those that the host keeps. */
    public List<NodeFile> wanted() throws InterruptedException {
        return wanted(Set.of());
    }

    /** @param awaited the files of the store that will be issued again, and will then be newer than those on the host */
    List<NodeFile> wanted(Set<Path> awaited) throws InterruptedException {
        Set<Path> kept = new HashSet<>();
        Stream.concat(kept().keySet().stream(), renewedElsewhere(awaited).keySet().stream())
                .forEach(pair -> kept.addAll(List.of(pair.certificate(), pair.key())));
        return files.stream().filter(file -> !kept.contains(file.target())).toList();
    }

    /** The working certificates on an adopted member's host that are newer than those of the store. */
    public Map<Pair, Certificate> renewedElsewhere(Set<Path> awaited) throws InterruptedException {
        Map<Pair, Certificate> renewed = new LinkedHashMap<>();
        if (!layout.adopted()) {
            return renewed;
        }
        for (ClusterAuthority authority : ClusterAuthority.of(layout.spec())) {
            ExternalRenewal renewal = new ExternalRenewal(authority.store(store));
            for (Pair pair : authority.served(layout.member())) {
                Optional<Certificate> stored = stored(pair, awaited);
                Optional<CertificateChain> chain = stored.isPresent() ? read(pair) : Optional.empty();
                if (chain.isPresent()
                        && renewal.supersedes(chain.get(), stored.get())
                        && hasRequiredNames(chain.get(), stored.get())
                        && isUsable(pair, chain.get())) {
                    renewed.put(pair, chain.get().leaf());
                }
            }
        }
        return renewed;
    }

    private Optional<Certificate> stored(Pair pair, Set<Path> awaited) {
        return files.stream()
                .filter(file -> file.target().equals(pair.certificate()))
                .map(NodeFile::source)
                .filter(source -> !awaited.contains(source) && Files.exists(source))
                .findFirst()
                .flatMap(source -> PemFiles.chain(OperatorFiles.read(source)))
                .map(CertificateChain::leaf);
    }

    /** Whether {@code found} has the extra and loopback names of the cluster file, as far as {@code stored} has them. */
    private boolean hasRequiredNames(CertificateChain found, Certificate stored) {
        CertificatesSpec.Names names = layout.spec().certificates().names();
        return Stream.concat(names.extra().stream(), names.loopback().stream())
                .allMatch(name -> found.leaf().covers(name) || !stored.covers(name));
    }

    private boolean isUsable(Pair pair, CertificateChain chain) throws InterruptedException {
        return layout.host().files().exists(pair.key()) && isForThisAddress(pair, chain);
    }

    /** The certificates of a former CA that the host keeps. The host is asked only if there is a former CA. */
    public Map<Pair, Certificate> kept() throws InterruptedException {
        Map<Pair, Certificate> kept = new LinkedHashMap<>();
        for (ClusterAuthority authority : ClusterAuthority.of(layout.spec())) {
            FormerAuthorities former = new FormerAuthorities(authority.store(store));
            for (Pair pair : former.exist() ? authority.served(layout.member()) : List.<Pair>of()) {
                Optional<CertificateChain> chain = mayStay(pair) ? read(pair).filter(former::accept) : Optional.empty();
                if (chain.isPresent() && isUsable(pair, chain.get())) {
                    kept.put(pair, chain.get().leaf());
                }
            }
        }
        return kept;
    }

    private boolean mayStay(Pair pair) {
        return isAmongFiles(pair) && (keepsPeer || isServer(pair));
    }

    private boolean isAmongFiles(Pair pair) {
        return files.stream().anyMatch(file -> file.target().equals(pair.certificate()));
    }

    /** Whether clients see {@code pair}. */
    public boolean isServer(Pair pair) {
        return layout.spec().tls().clients().needsCertificate() && pair.equals(places().server(layout.member()));
    }

    /**
     * A server certificate may lack the advertised address if clients use another name. Then the peer certificate shows whether
     * the member has moved.
     */
    private boolean isForThisAddress(Pair pair, CertificateChain chain) throws InterruptedException {
        MemberUrls urls = new MemberUrls(layout.spec());
        String ofPeers = urls.advertisePeers(layout.member());
        Pair peer = places().peer(layout.member());
        if (layout.spec().tls().peers().needsCertificate() && pair.equals(peer)) {
            return covers(chain, ofPeers);
        }
        return covers(chain, urls.advertiseClients(layout.member()))
                || read(peer).filter(other -> covers(other, ofPeers)).isPresent();
    }

    private static boolean covers(CertificateChain chain, String url) {
        return chain.leaf().covers(new Endpoint(url).host());
    }

    private Optional<CertificateChain> read(Pair pair) throws InterruptedException {
        return layout.host().files().present(pair.certificate()).flatMap(file -> PemFiles.chain(file.content()));
    }

    private ClusterCertificates places() {
        return new ClusterCertificates(layout.spec());
    }

    /** What clients need after {@code installed} were put on the host; nothing unless they may know only a former CA. */
    List<String> adviceAfter(List<Path> installed) {
        Pair server = places().server(layout.member());
        if (!isServer(server) || !installed.contains(server.certificate()) || !new FormerAuthorities(store).exist()) {
            return List.of();
        }
        return List.of(("%s now has a certificate from the new CA. The certificates of clients remain valid, but"
                        + " clients must use this CA file, which contains both the old and the new CA: %s")
                .formatted(layout.name(), store.authorityFile()));
    }
}

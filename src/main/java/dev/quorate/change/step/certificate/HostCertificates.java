package dev.quorate.change.step.certificate;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.change.step.host.PresentFiles;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.FormerAuthorities;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterCertificates.Pair;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.ProfileSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The certificate files that belong on the host of a member. A working certificate of a {@link FormerAuthorities former CA} is
 * left there: clients that trust only that CA would refuse any other. So are {@link NewerFiles}.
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
        return wanted(NewerFiles.of(this, present(), Set.of()));
    }

    List<NodeFile> wanted(NewerFiles newer) throws InterruptedException {
        Set<Path> kept = new HashSet<>(newer.kept());
        kept().keySet().forEach(pair -> kept.addAll(List.of(pair.certificate(), pair.key())));
        return files.stream().filter(file -> !kept.contains(file.target())).toList();
    }

    PresentFiles present() throws InterruptedException {
        return PresentFiles.of(
                layout.node(), files.stream().map(NodeFile::target).toList());
    }

    /** The working certificates on the host that are newer than those of the store. */
    public Map<Pair, Certificate> renewedElsewhere() throws InterruptedException {
        return NewerFiles.of(this, present(), Set.of()).renewed();
    }

    /** The certificates of {@code authority} on the host: those of the member, and that of the shell profile. */
    List<Pair> pairs(ClusterAuthority authority) {
        List<Pair> pairs = new ArrayList<>(authority.served(layout.member()));
        Optional<String> client = layout.spec().profile().map(ProfileSpec::client);
        authority.requests().stream()
                .filter(request ->
                        request.profile() == CertificateProfile.CLIENT && client.equals(Optional.of(request.name())))
                .forEach(request -> pairs.add(places().client(layout.member(), request.name())));
        return pairs;
    }

    /** Whether {@code found} does the job of {@code stored}. Other tools choose their own names and usages. */
    boolean canStandFor(Pair pair, CertificateChain found, Certificate stored) throws InterruptedException {
        if (!places().served(layout.member()).contains(pair)) {
            return layout.host().files().exists(pair.key());
        }
        boolean alike = found.leaf().usages().equals(stored.usages())
                && Stream.of(
                                List.of(layout.member().address()),
                                layout.member().names(),
                                layout.member().publicNames())
                        .flatMap(List::stream)
                        .allMatch(name -> found.leaf().covers(name) || !stored.covers(name));
        return (layout.adopted() || alike) && hasRequiredNames(found, stored) && isUsable(pair, found);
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

    Optional<CertificateChain> read(Pair pair) throws InterruptedException {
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

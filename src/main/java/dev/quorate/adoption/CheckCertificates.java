package dev.quorate.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that a member can run with the certificates on its host, which this machine cannot issue. Keys are not read.
 *
 * @param peers members that the member must be able to talk to; the first whose certificates can be read is compared
 * @param newAddress whether clients have never reached the member at its address
 */
public record CheckCertificates(NodeLayout layout, Clock clock, List<NodeLayout> peers, boolean newAddress)
        implements CheckStep {

    public CheckCertificates {
        peers = List.copyOf(peers);
    }

    public CheckCertificates(NodeLayout layout, Clock clock) {
        this(layout, clock, List.of(), false);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check certificates", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ClusterCertificates files = new ClusterCertificates(layout.spec());
        List<String> faults = new ArrayList<>();
        for (ClusterCertificates.Pair pair : files.served(layout.member())) {
            fault(pair).ifPresent(faults::add);
        }
        for (ClusterAuthority authority : ClusterAuthority.of(layout.spec())) {
            if (faults.isEmpty() && authority.isTrusted()) {
                distrust(authority).ifPresent(faults::add);
            }
        }
        if (faults.isEmpty()) {
            faults.addAll(missingNames(files));
            otherAuthority().ifPresent(faults::add);
        }
        if (faults.isEmpty()) {
            return StepState.done();
        }
        Hint remedy = newAddress
                        || layout.host()
                                .files()
                                .exists(layout.spec().certificates().directory())
                ? remedy(layout.spec())
                : Hint.fix(forBareHost()).plus("; then ", Hint.repeat("run this command again"));
        return StepState.blocked(String.join("; ", faults), remedy);
    }

    /** {@code recover certificates} cannot set up the present host of a member, and an imported CA is used only for one that joins. */
    private String forBareHost() {
        return layout.joins()
                ? "import %s, so that Quorate can issue its certificates, or put them on the host"
                        .formatted(imports(layout.spec()))
                : "put its certificates on the host, or recover the cluster with --without %s and replace that member later"
                        .formatted(layout.name());
    }

    private static String imports(ClusterSpec spec) {
        return spec.certificates().peerAuthority().isPresent()
                ? "both CAs with 'pki import --cluster %s' (use --peer for the peer CA)".formatted(spec.name())
                : "the CA with 'pki import --cluster %s'".formatted(spec.name());
    }

    /** The ways to get certificates for a cluster whose CA is not on this machine. */
    public static Hint remedy(ClusterSpec spec) {
        return Hint.fix(("install valid certificates on the host, or import %s and run 'recover certificates %s'; if"
                                + " you do not have the CA key, run 'recover certificates %s --new-ca', which keeps existing"
                                + " clients working")
                        .formatted(imports(spec), spec.name(), spec.name()))
                .plus("; then ", Hint.repeat("run this command again"));
    }

    private Optional<String> fault(ClusterCertificates.Pair pair) throws InterruptedException {
        Optional<Certificate> found = FoundCertificate.at(layout.host(), pair.certificate());
        if (found.isEmpty()) {
            return Optional.of(pair.certificate() + " is missing or is not a PEM certificate");
        }
        if (!found.get().validity().holdsAt(clock.instant())) {
            return Optional.of(pair.certificate() + " has expired or is not valid yet");
        }
        Optional<Path> key = new UnitCredentials(layout.host()).source(pair.key());
        return key.isPresent() && layout.host().files().stat(key.get()).isEmpty()
                ? Optional.of(key.get() + " is missing")
                : Optional.empty();
    }

    private Optional<String> distrust(ClusterAuthority authority) throws InterruptedException {
        Optional<CertificateChain> trusted = FoundCertificate.chainAt(layout.host(), authority.nodeFile());
        if (trusted.isEmpty()) {
            return Optional.of(authority.nodeFile() + " is missing or is not a PEM certificate");
        }
        if (layout.spec().tls().peers() != TlsMode.MUTUAL || !authority.signs(CertificateProfile.PEER)) {
            return Optional.empty();
        }
        Path peer = authority.served(layout.member()).getLast().certificate();
        return FoundCertificate.chainAt(layout.host(), peer)
                .filter(chain -> chain.anchor(trusted.get().certificates()).isEmpty())
                .map(_ -> peer + " is not signed by " + authority.nodeFile());
    }

    /** Clients of a member that keeps its address may know it by another name. Peers always use the advertised one. */
    private List<String> missingNames(ClusterCertificates files) throws InterruptedException {
        ClusterSpec spec = layout.spec();
        Set<String> faults = new LinkedHashSet<>();
        if (spec.tls().peers().needsCertificate() && spec.members().size() > 1) {
            faults.addAll(missingName(files.peer(layout.member()), Setting.INITIAL_ADVERTISE_PEER_URLS));
            new CertificatesInUse(layout)
                    .notAllowedBy(peers)
                    .map(HostFact::what)
                    .ifPresent(faults::add);
        }
        if (spec.tls().clients().needsCertificate() && newAddress) {
            faults.addAll(missingName(files.server(layout.member()), Setting.ADVERTISE_CLIENT_URLS));
        }
        return List.copyOf(faults);
    }

    private List<String> missingName(ClusterCertificates.Pair pair, Setting urls) throws InterruptedException {
        List<String> hosts = layout.node().settings().list(urls).stream()
                .flatMap(url -> FoundUrl.parse(url).stream())
                .filter(FoundUrl::encrypted)
                .map(FoundUrl::host)
                .toList();
        Optional<Certificate> found = FoundCertificate.at(layout.host(), pair.certificate());
        if (hosts.isEmpty()
                || found.isEmpty()
                || hosts.stream().anyMatch(host -> found.get().covers(host))) {
            return List.of();
        }
        return List.of("the certificate %s is not valid for %s".formatted(pair.certificate(), hosts.getFirst()));
    }

    /** A host's certificates can agree with each other and still be those of another cluster. */
    private Optional<String> otherAuthority() throws InterruptedException {
        if (layout.spec().tls().peers() != TlsMode.MUTUAL) {
            return Optional.empty();
        }
        for (NodeLayout peer : peers) {
            try {
                Optional<String> fault = rejection(layout, peer);
                return fault.isPresent() ? fault : rejection(peer, layout);
            } catch (OperatorException unreadable) {
                // the next one can answer as well
            }
        }
        return Optional.empty();
    }

    private static Optional<String> rejection(NodeLayout sender, NodeLayout receiver) throws InterruptedException {
        Path certificate =
                new ClusterCertificates(sender.spec()).peer(sender.member()).certificate();
        Path authority = new ClusterCertificates(receiver.spec()).peerAuthority();
        Optional<CertificateChain> shown = FoundCertificate.chainAt(sender.host(), certificate);
        Optional<CertificateChain> trusted = FoundCertificate.chainAt(receiver.host(), authority);
        if (shown.isEmpty()
                || trusted.isEmpty()
                || shown.get().anchor(trusted.get().certificates()).isPresent()) {
            return Optional.empty();
        }
        return Optional.of("the certificate %s of %s is not signed by the CA that %s trusts (%s)"
                .formatted(
                        certificate, sender.member().name(), receiver.member().name(), authority));
    }
}

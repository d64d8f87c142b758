package dev.quorate.change.stages;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.AllowedPeers;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.TlsMode;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the other members will allow the peer certificate of a member. Their open connections survive a certificate that they
 * do not allow, so the cluster would look healthy until the next restart.
 *
 * @param issued whether the member gets the certificate of the cluster file, instead of keeping the one on its host
 */
record CheckPeerName(NodeLayout member, List<NodeLayout> others, boolean issued) implements CheckStep {

    static Stage of(OperationContext cluster) {
        if (cluster.spec().tls().peers() != TlsMode.MUTUAL
                || cluster.all().stream().noneMatch(CheckPeerName::restricts)) {
            return Stage.NONE;
        }
        return Stage.parallel(
                cluster.reached(),
                member -> new CheckPeerName(
                        member,
                        cluster.all().stream()
                                .filter(other -> !other.name().equals(member.name()))
                                .toList(),
                        !cluster.keepsCertificates()));
    }

    private static boolean restricts(NodeLayout member) {
        return next(member).restricts() || current(member).restricts();
    }

    private static AllowedPeers next(NodeLayout member) {
        return AllowedPeers.of(member.node().settings());
    }

    private static AllowedPeers current(NodeLayout member) {
        return AllowedPeers.of(member.former().orElseGet(member::node).settings());
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check certificates", member.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        CertificateRequest planned = new ClusterCertificates(member.spec()).peerRequest(member.member());
        for (NodeLayout other : others) {
            AllowedPeers next = next(other);
            if (issued ? !next.admits(planned) : !installed().map(next::admits).orElse(true)) {
                return refusal(
                        other,
                        next,
                        next.hostNames().isEmpty()
                                ? "correct that option, or the subject of the peer certificates"
                                : "correct that option, or give the certificates that name in certificates.loopback-names");
            }
            AllowedPeers current = current(other);
            // A member gets its certificate with its restart, so old and new certificates meet old and new rules.
            if (member.joined()
                    && !current.equals(next)
                    && installed()
                            .filter(own -> current.admits(own) && !next.admits(own))
                            .isPresent()) {
                return refusal(
                        other,
                        next,
                        "first install the new certificates with 'cluster up', and change the option only afterwards");
            }
            if (issued
                    && !current.admits(planned)
                    && installed().filter(current::admits).isPresent()) {
                return refusal(
                        other,
                        current,
                        "keep that name in the certificates until 'cluster up' has applied the change of the option");
            }
        }
        return StepState.done();
    }

    private Optional<Certificate> installed() throws InterruptedException {
        return new CertificatesInUse(member).chain(Setting.PEER_CERT_FILE).map(CertificateChain::leaf);
    }

    private static StepState refusal(NodeLayout other, AllowedPeers rule, String remedy) {
        return StepState.blocked(
                "%s would refuse its peer certificate, which lacks %s".formatted(other.name(), rule.text()), remedy);
    }
}

package dev.quorate.change.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterCertificates;
import java.time.Clock;
import java.util.List;

/**
 * Refuses to install certificates of a CA that members do not trust, and a CA that does not cover the certificates they use:
 * members would refuse each other.
 *
 * @param store has the CA that signs on this machine
 * @param tolerated maximum number of members with another CA; installing repairs them
 */
public record CheckAuthority(String cluster, List<NodeLayout> members, PkiStore store, Clock clock, int tolerated)
        implements CheckStep {
    private static final int HOSTS_AT_ONCE = 16;

    public CheckAuthority {
        members = List.copyOf(members);
    }

    @Override
    public String title() {
        return "check CA";
    }

    @Override
    public String target() {
        return cluster;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!store.hasAuthority()) {
            return StepState.unknownUntil("import CA");
        }
        List<String> foreign = new ParallelWork(HOSTS_AT_ONCE)
                        .all(
                                members,
                                member -> usesAnother(member)
                                        ? List.of(member.member().name())
                                        : List.<String>of())
                        .stream()
                        .flatMap(List::stream)
                        .toList();
        if (foreign.size() <= tolerated) {
            return StepState.done();
        }
        return StepState.blocked(
                "the CA in %s is not the one in use on %s".formatted(store.directory(), String.join(", ", foreign)),
                "copy that folder from the machine that changed the CA, or import the members' CA with 'pki import --replace'; to change the CA, use 'pki rotate-ca'");
    }

    /** Whether the member has certificates that work, but not together with those of this machine. */
    private boolean usesAnother(NodeLayout member) throws InterruptedException {
        ClusterCertificates files = new ClusterCertificates(member.spec());
        List<Certificate> trusted = FoundCertificate.chainAt(member.host(), files.authority())
                .map(CertificateChain::certificates)
                .orElse(List.of());
        CertificateChain ours = store.authorityChain();
        return FoundCertificate.chainAt(
                        member.host(), files.served(member.member()).getLast().certificate())
                .filter(shown -> shown.leaf().validity().holdsAt(clock.instant())
                        && shown.anchor(trusted).isPresent())
                .filter(shown -> !shown.leaf().isSignedBy(ours.leaf()))
                .filter(shown -> ours.anchor(trusted).isEmpty()
                        || shown.anchor(ours.certificates()).isEmpty())
                .isPresent();
    }
}

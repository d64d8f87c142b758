package dev.quorate.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.FormerAuthorities;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import java.time.Clock;
import java.util.List;

/**
 * Refuses to install certificates of a CA that members do not trust, and a CA that does not cover the certificates they use:
 * members would refuse each other.
 *
 * @param store has the CA that signs on this machine
 * @param tolerated maximum number of members with another CA; installing repairs them
 * @param onlySigners whether to leave out the CAs that are being replaced because their keys are lost
 */
public record CheckAuthority(
        String cluster, List<NodeLayout> members, PkiStore store, Clock clock, int tolerated, boolean onlySigners)
        implements CheckStep {

    public CheckAuthority {
        members = List.copyOf(members);
    }

    public CheckAuthority(String cluster, List<NodeLayout> members, PkiStore store, Clock clock, int tolerated) {
        this(cluster, members, store, clock, tolerated, false);
    }

    /** The same check for the CAs that already sign on this machine. */
    public CheckAuthority ofSigners() {
        return new CheckAuthority(cluster, members, store, clock, tolerated, true);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check CA", cluster);
    }

    @Override
    public StepState inspect() throws InterruptedException {
        for (NodeLayout first : members.stream().limit(1).toList()) {
            for (ClusterAuthority authority : ClusterAuthority.of(first.spec())) {
                StepState state = inspect(authority);
                if (!(state instanceof StepState.Done)) {
                    return state;
                }
            }
        }
        return StepState.done();
    }

    private StepState inspect(ClusterAuthority authority) throws InterruptedException {
        PkiStore signer = authority.store(store);
        if (onlySigners && (!authority.signsHere(store) || new FormerAuthorities(signer).isSuccessorUnused())) {
            return StepState.done();
        }
        if (!signer.hasAuthority()) {
            return authority.isKnown(store)
                    ? StepState.unknownUntil("import CA", "the key of the CA is not in " + signer.directory())
                    : StepState.blocked(
                            "the %s is not in %s".formatted(authority.word(), signer.directory()),
                            "import it with '%s'; if its key is lost, run 'recover certificates --new-ca'"
                                    .formatted(authority.importLine()));
        }
        if (new FormerAuthorities(signer).isSuccessorUnused()) {
            return StepState.blocked(
                    "the members may not trust the new %s yet".formatted(authority.word()),
                    "finish adding the CA: recover certificates " + cluster);
        }
        List<String> foreign = ParallelWork.onHosts(
                        members,
                        member -> usesAnother(member, new ClusterAuthority(member.spec(), authority.scope()))
                                ? List.of(member.member().name())
                                : List.<String>of())
                .stream()
                .flatMap(List::stream)
                .toList();
        if (foreign.size() <= tolerated) {
            return StepState.done();
        }
        return StepState.blocked(
                "the CA in %s is not the CA that is in use on %s"
                        .formatted(signer.directory(), String.join(", ", foreign)),
                "copy that directory from the machine that changed the CA, or import the members' CA with"
                        + " 'pki import --replace'; to change the CA, use 'pki rotate-ca'");
    }

    /** Whether the member has certificates that work, but not together with those of this machine. */
    private boolean usesAnother(NodeLayout member, ClusterAuthority authority) throws InterruptedException {
        List<Certificate> trusted = FoundCertificate.chainAt(member.host(), authority.nodeFile())
                .map(CertificateChain::certificates)
                .orElse(List.of());
        CertificateChain ours = authority.store(store).authorityChain();
        return FoundCertificate.chainAt(
                        member.host(),
                        authority.served(member.member()).getLast().certificate())
                .filter(shown -> shown.leaf().validity().holdsAt(clock.instant())
                        && shown.anchor(trusted).isPresent())
                .filter(shown -> !shown.leaf().isSignedBy(ours.leaf()))
                .filter(shown -> ours.anchor(trusted).isEmpty()
                        || shown.anchor(ours.certificates()).isEmpty())
                .isPresent();
    }
}

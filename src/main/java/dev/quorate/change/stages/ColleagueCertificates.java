package dev.quorate.change.stages;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.certificate.DistributeCertificates;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The members whose certificates a colleague has issued, for a machine that issues those of other members. While such a certificate matches
 * the cluster file, no other is issued for that member, so later changes do not replace it either.
 *
 * @param states of the certificates of each such member, by its name
 */
record ColleagueCertificates(Map<String, StepState> states) {

    /** Reads only the hosts of members for which {@code pki} has no current certificate. A member that is not worked on needs none. */
    static ColleagueCertificates of(OperationContext cluster, PkiStore pki) {
        Map<String, StepState> states = new HashMap<>();
        if (canStay(cluster, pki)) {
            for (NodeLayout member : OperationContext.current(cluster.all())) {
                if (member.joined()
                        && !isIssuedHere(member, pki)
                        && member.move().isEmpty()) {
                    boolean reached =
                            cluster.reached().stream().map(NodeLayout::name).anyMatch(member.name()::equals);
                    states.put(member.name(), reached ? inspect(member, cluster, pki) : StepState.done());
                }
            }
        }
        return new ColleagueCertificates(states);
    }

    private static boolean canStay(OperationContext cluster, PkiStore pki) {
        return !cluster.clusterDirectory().isAdopted()
                && !cluster.keepsCertificates()
                && !cluster.cluster().changesTls()
                && cluster.cluster()
                        .lastComplete()
                        .map(ClusterSpec::certificates)
                        .equals(Optional.of(cluster.spec().certificates()))
                && ClusterAuthority.of(cluster.spec()).stream()
                        .allMatch(authority -> authority.store(pki).hasAuthority()
                                && authority.requests().stream().noneMatch(ColleagueCertificates::isShared))
                && UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                        .noneMatch(operation -> operation.kind() == UnfinishedOperation.Kind.RENEWAL);
    }

    private static boolean isShared(CertificateRequest request) {
        return request.profile() != CertificateProfile.CLIENT
                && request.special().member().isEmpty();
    }

    /** Not if a copy on this machine lacks a name or an address, as after a colleague has moved the member. */
    private static boolean isIssuedHere(NodeLayout member, PkiStore pki) {
        boolean found = false;
        for (ClusterAuthority authority : ClusterAuthority.of(member.spec())) {
            for (CertificateRequest request : authority.requests()) {
                Optional<IssuedCertificate> own = request.special()
                        .member()
                        .filter(member.name()::equals)
                        .flatMap(_ -> authority.store(pki).find(request.name()));
                if (own.isPresent() && !own.get().certificate().names().containsAll(request.names())) {
                    return false;
                }
                found |= own.isPresent();
            }
        }
        return found;
    }

    private static StepState inspect(NodeLayout member, OperationContext cluster, PkiStore pki) {
        try {
            return new KeepCertificates(
                            member,
                            pki.directory(),
                            cluster.tools().clock(),
                            List.of(),
                            KeepCertificates.Demand.MATCHING)
                    .inspect();
        } catch (OperatorException e) {
            Tolerated.failure("read the certificates of " + member.name(), e);
            return StepState.unknownUntil(
                    DistributeCertificates.TITLE, e.failure().what());
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    boolean include(String member) {
        return states.containsKey(member);
    }

    boolean stayOn(String member) {
        return include(member) && !(states.get(member) instanceof StepState.Blocked);
    }

    /** Whether they stay, but have a wrong owner or mode, or could not be read. */
    boolean needCheckOn(String member) {
        return stayOn(member) && !(states.get(member) instanceof StepState.Done);
    }

    /** The certificates of {@code authority} that this machine must have. */
    List<CertificateRequest> remaining(ClusterAuthority authority) {
        return authority.requests().stream()
                .filter(request ->
                        request.special().member().filter(this::stayOn).isEmpty())
                .toList();
    }
}

package dev.quorate.change.stages;

import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adoption.CompareCertificates;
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
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members whose certificates a colleague or another tool has issued, for a machine that issues those of other members. While such a certificate matches
 * the cluster file, no other is issued for that member, so later changes do not replace it either.
 *
 * @param states of the certificates of each such member, by its name
 */
record ExistingCertificates(Map<String, StepState> states) {

    /** Reads only the hosts of members for which {@code pki} has no current certificate. A member that is not worked on needs none. */
    static ExistingCertificates of(OperationContext cluster, PkiStore pki) {
        Map<String, StepState> states = new HashMap<>();
        if (canStay(cluster, pki)) {
            ClusterSpec applied = cluster.cluster().lastComplete().orElseThrow();
            for (NodeLayout member : OperationContext.current(cluster.all())) {
                if (member.joined()
                        && !isIssuedHere(member, applied, pki)
                        && member.move().isEmpty()) {
                    boolean reached =
                            cluster.reached().stream().map(NodeLayout::name).anyMatch(member.name()::equals);
                    states.put(member.name(), reached ? inspect(member, cluster, pki) : StepState.done());
                }
            }
        }
        return new ExistingCertificates(states);
    }

    private static boolean canStay(OperationContext cluster, PkiStore pki) {
        return !cluster.keepsCertificates()
                && !cluster.cluster().changesTls()
                && cluster.cluster()
                        .lastComplete()
                        .map(ClusterSpec::certificates)
                        .equals(Optional.of(cluster.spec().certificates()))
                && ClusterAuthority.of(cluster.spec()).stream()
                        .allMatch(authority -> authority.store(pki).hasAuthority()
                                && authority.requests().stream().noneMatch(ExistingCertificates::isShared))
                && UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                        .noneMatch(operation -> operation.kind() == UnfinishedOperation.Kind.RENEWAL);
    }

    private static boolean isShared(CertificateRequest request) {
        return request.profile() != CertificateProfile.CLIENT
                && request.special().member().isEmpty();
    }

    /**
     * Not if the copy on this machine has neither the {@code applied} names and addresses nor the wanted ones, as after a colleague has moved
     * the member. A copy that lacks only what the present change adds is still to be issued again here.
     */
    private static boolean isIssuedHere(NodeLayout member, ClusterSpec applied, PkiStore pki) {
        return Stream.of(applied, member.spec())
                .map(spec -> copies(member.name(), spec, pki))
                .anyMatch(copies -> !copies.isEmpty() && copies.stream().allMatch(Copy::hasAllNames));
    }

    /** A certificate on this machine, and what a cluster file asks of it. */
    private record Copy(IssuedCertificate issued, CertificateRequest request) {
        boolean hasAllNames() {
            return issued.certificate().names().containsAll(request.names());
        }
    }

    private static List<Copy> copies(String member, ClusterSpec spec, PkiStore pki) {
        return ClusterAuthority.of(spec).stream()
                .flatMap(authority -> authority.requests().stream()
                        .filter(request -> request.special().member().equals(Optional.of(member)))
                        .flatMap(request ->
                                authority.store(pki).find(request.name()).map(own -> new Copy(own, request)).stream()))
                .toList();
    }

    private static StepState inspect(NodeLayout member, OperationContext cluster, PkiStore pki) {
        try {
            Clock clock = cluster.tools().clock();
            // Another tool chooses its own names, so its certificates are compared as without the CA.
            boolean matches =
                    member.adopted() && new CompareCertificates(member, clock).inspect() instanceof StepState.Done;
            var demand = matches ? KeepCertificates.Demand.WORKING : KeepCertificates.Demand.MATCHING;
            return new KeepCertificates(member, pki.directory(), clock, List.of(), demand).inspect();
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

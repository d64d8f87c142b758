package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adoption.CheckAdoption;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.step.certificate.IssueCertificates;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import java.util.List;
import java.util.Optional;

/**
 * Issues the certificates of an adopted or a colleague's cluster from its imported CA, and lets its saved connection use them. Its own were made
 * elsewhere and their keys were never read, so they cannot be renewed here.
 *
 * @param name the command that needs them
 */
record IssueForAdopted(String name, SharedServices shared, PassphraseSource passphrases) implements ClusterOperation {

    /** Does nothing unless {@code cluster} was built elsewhere and lacks certificates. */
    void runIfNeeded(Invocation invocation, KnownCluster cluster) throws Exception {
        PkiStore pki = cluster.pki(shared.clock());
        if (!cluster.clusterDirectory().hasCertificatesFromElsewhere()) {
            return;
        }
        for (ClusterAuthority authority : ClusterAuthority.of(cluster.spec())) {
            if (!authority.store(pki).hasAuthority()) {
                throw authority.notImported();
            }
        }
        if (ClusterAuthority.of(cluster.spec()).stream()
                .anyMatch(authority -> authority.requests().stream()
                        .anyMatch(request ->
                                authority.store(pki).find(request.name()).isEmpty()))) {
            shared.operations().run(invocation, cluster, this);
        }
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        var signer = new IssueCertificates.Signer(Optional.empty(), passphrases);
        return List.of(
                Stage.parallel(
                        cluster.current().stream()
                                .filter(layout -> layout.unverified().isPresent())
                                .toList(),
                        CheckAdoption::new),
                cluster.checkAuthority(),
                Stage.oneByOne(
                        ClusterAuthority.of(cluster.spec()),
                        authority -> new IssueCertificates(
                                authority.target(), authority.store(cluster.pki()), signer, authority.requests())));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "members and this console will use certificates with new keys, issued on this machine");
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        shared.clusterContexts()
                .update(cluster.spec().name(), shared.operations().access().connection(cluster), invocation::note);
    }

    /** Like {@link InstallCertificates}, which follows it. */
    @Override
    public OperationKind kind() {
        return OperationKind.RESTART;
    }
}

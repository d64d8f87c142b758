package dev.quorate.feature.admin.pki;

import dev.quorate.change.certificate.CertificateInstallation;
import dev.quorate.change.certificate.StoreStep;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Undoes the last step of a CA rotation that has begun but is not complete, so that clients with old certificates are served again. */
record TrustOldAuthority(RestartRules rules) implements ClusterOperation {

    @Override
    public String name() {
        return "pki rotate-ca";
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        PkiStore store = cluster.pki();
        AuthorityRotation rotation =
                new AuthorityRotation(store, cluster.tools().clock());
        CertificateInstallation installation =
                CertificateInstallation.ofAuthority(cluster, rotation.trusted(), Set::of);
        Step trust = new StoreStep(
                "issue certificates",
                cluster.name(),
                "trust both CAs again",
                rotation::trustsFormer,
                rotation::trustFormerAgain);
        // The store is last, so that an interrupted run is found to be incomplete.
        return Stage.sequence(
                installation.inTurn(Stage.NONE, rules),
                List.of(
                        Stage.of(cluster.awaitHealthy()),
                        Stage.of(trust),
                        UpdateBundle.all(store, () -> !rotation.trustsFormer())));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "members will trust the old CA again; each member that has stopped trusting it will be restarted");
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return Optional.of(UnfinishedOperations.returnToOldAuthority(cluster.name()));
    }
}

package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.change.certificate.CertificateInstallation;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.step.certificate.OutdatedCertificates;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.ForeignRenewal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Installs renewed certificates on the hosts. Members are restarted only if the authority they trust was renewed too. */
record InstallCertificates(RestartRules rules, Optional<PendingRenewal> renewal, PassphraseSource passphrases)
        implements ClusterOperation {

    @Override
    public String name() {
        return "pki renew --install";
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        var outdated = OutdatedCertificates.of(cluster.current(), cluster.pki(), awaited(), passphrases);
        CertificateInstallation installation =
                CertificateInstallation.ofRenewed(cluster, () -> outdated.awaitedWith(awaited()));
        return Stage.sequence(
                List.of(
                        Stage.of(renewal.map(
                                        pending -> pending.step(cluster.spec().name())))
                                .onlyIf(!awaited().isEmpty()),
                        cluster.checkAuthority(),
                        outdated.issue()),
                installation.inTurn(installation.start(), rules),
                List.of(
                        installation.record(),
                        installation.check(),
                        Stage.of(cluster.awaitHealthy()),
                        UpdateBundle.all(cluster.pki(), () -> !awaited().isEmpty())));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("members will use the renewed certificates for all new connections");
    }

    private Set<Path> awaited() {
        return Set.copyOf(renewal.map(PendingRenewal::files).orElse(List.of()));
    }

    /** Renews before the plan connects to members: the console's own certificate may have expired. */
    @Override
    public void begin(KnownCluster cluster) {
        renewal.ifPresent(PendingRenewal::apply);
        if (!leavesRenewalOfColleague(cluster)) {
            new ForeignRenewal(cluster.clusterDirectory()).takeOver();
        }
    }

    /** Which certificates a colleague has renewed is not known, so only a renewal of all takes its place. */
    private boolean leavesRenewalOfColleague(KnownCluster cluster) {
        return new ForeignRenewal(cluster.clusterDirectory()).isUnfinished()
                && renewal.filter(PendingRenewal::renewsAll).isEmpty();
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        if (leavesRenewalOfColleague(cluster)) {
            return Optional.empty();
        }
        return Optional.of(UnfinishedOperation.of(UnfinishedOperation.Kind.RENEWAL, name(), cluster.name())
                .continuedBy("cluster up " + cluster.name()));
    }

    @Override
    public OperationKind kind() {
        return OperationKind.RESTART;
    }
}

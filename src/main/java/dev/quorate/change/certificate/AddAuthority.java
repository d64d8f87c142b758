package dev.quorate.change.certificate;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adoption.CheckAuthority;
import dev.quorate.adoption.CheckCertificates;
import dev.quorate.base.failure.Interruption;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.FormerAuthorities;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Makes the members trust a new CA next to one whose key is lost. Nothing is signed yet, so this console still connects as before
 * and can restart the members one at a time.
 *
 * @param name the command that runs it
 *
 */
public record AddAuthority(String name) implements ClusterOperation {

    /** Whether an earlier run was interrupted. */
    public static boolean isUnfinished(ClusterSpec spec, PkiStore pki) {
        return ClusterAuthority.of(spec).stream()
                .anyMatch(authority -> new FormerAuthorities(authority.store(pki)).isSuccessorUnused());
    }

    /** Its purpose is to let the operator replace such a host. */
    @Override
    public boolean succeedsWithout(NodeSpec member) {
        return true;
    }

    @Override
    public boolean isRecovery() {
        return true;
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        PkiStore pki = cluster.pki();
        List<ClusterAuthority> authorities = ClusterAuthority.of(cluster.spec());
        CertificateInstallation installation = CertificateInstallation.ofAuthority(
                cluster,
                ClientSettings.authority(cluster.spec(), pki),
                () -> authorities.stream()
                        .filter(authority -> !authority.signsHere(pki))
                        .map(authority -> authority.file(pki))
                        .collect(Collectors.toSet()));
        // an imported CA must be the members' before it replaces their file
        Step check = new CheckAuthority(
                        cluster.name(),
                        cluster.current(),
                        pki,
                        cluster.tools().clock(),
                        cluster.current().size() / 2)
                .ofSigners();
        return Stage.sequence(
                List.of(Stage.of(check).onlyIf(authorities.size() > 1)),
                authorities.stream()
                        .map(authority -> Stage.of(new CreateAuthority(cluster, authority, known(cluster, authority))))
                        .toList(),
                haveWorkingCertificates(cluster)
                        ? installation.inTurn(Stage.NONE, RestartRules.allowing(true))
                        : List.of(installation.distribute()));
    }

    private static List<Certificate> known(OperationContext cluster, ClusterAuthority authority) {
        PkiStore store = authority.store(cluster.pki());
        if (store.hasAuthority()) {
            return store.authorityChain().certificates();
        }
        return cluster.saved()
                .to(cluster.name())
                .filter(_ -> !authority.isOnlyForPeers())
                .flatMap(saved -> saved.tls().caCertificate())
                .filter(Files::exists)
                .map(PemFiles::certificates)
                .orElse(List.of());
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("the members will trust a new CA in addition to the old CA. Only members whose"
                + " certificates are invalid get certificates from the new CA. Each member will be"
                + " restarted, which makes the cluster unavailable for a few seconds if the other members"
                + " have no quorum");
    }

    /**
     * Whether all members can run with the certificates they have. If not, a restart could end connections that cannot be made
     * again, so it is left to the repair that follows.
     */
    private static boolean haveWorkingCertificates(OperationContext cluster) {
        try {
            for (NodeLayout member : cluster.current()) {
                if (member.node().status().alive()
                        && new CheckCertificates(member, cluster.tools().clock()).inspect()
                                instanceof StepState.Blocked) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }
}

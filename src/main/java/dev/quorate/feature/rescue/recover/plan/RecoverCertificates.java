package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.FileNames;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.adoption.CheckAuthority;
import dev.quorate.change.certificate.CertificateInstallation;
import dev.quorate.change.certificate.StoreStep;
import dev.quorate.change.home.ClientSettings;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.certificate.IssueCertificates;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRenewals;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives all members valid certificates of the CA on this machine, whether or not the cluster serves.
 * An expired CA is renewed with its key, so that certificates that it signed for clients stay valid.
 *
 * @param newAuthority whether to create a CA if the key of the cluster's is not on this machine
 */
record RecoverCertificates(boolean newAuthority, PassphraseSource passphrases, Clock clock)
        implements ClusterOperation {
    @Override
    public boolean isRecovery() {
        return true;
    }

    @Override
    public String name() {
        return "recover certificates";
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    /** @throws OperatorException if the cluster needs certificates, and nothing here can sign them */
    void requireSigner(KnownCluster cluster) {
        PkiStore store = cluster.pki(clock);
        if (!newAuthority && !signs(store) && !changes(cluster).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s needs new certificates, and the key of its CA is not in %s"
                            .formatted(cluster.spec().name(), store.directory()),
                    "import the CA, or certificates that it signed, with pki import; if its key is lost, add --new-ca");
        }
    }

    /** Issues the certificates before any etcd client is created: a client would keep using the old ones. */
    @Override
    public void begin(KnownCluster cluster) {
        issue(cluster);
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        KnownCluster cluster = context.cluster();
        CertificateInstallation installation = CertificateInstallation.ofAll(
                context, ClientSettings.authority(cluster.spec(), context.pki()), () -> awaited(cluster));
        return List.of(
                checkAuthority(context),
                Stage.of(new StoreStep(
                        IssueCertificates.TITLE,
                        cluster.spec().name(),
                        String.join(", ", changes(cluster)),
                        () -> changes(cluster).isEmpty(),
                        () -> issue(cluster))),
                installation.distribute(),
                installation.record(),
                installation.restartSilent(),
                installation.start(),
                installation.afterDistribution(Stage.of(context.awaitHealthy())),
                installation.restartAfterRepair(),
                installation.afterDistribution(installation.check()));
    }

    /** If all members work with another CA, the one on this machine is out of date, and would lock their clients out. */
    private Stage checkAuthority(OperationContext context) {
        List<NodeLayout> members = context.current();
        return Stage.of(new CheckAuthority(
                        context.spec().name(), members, context.pki(), clock, Math.max(0, members.size() - 1)))
                .onlyIf(!newAuthority && context.pki().hasAuthority());
    }

    private static boolean signs(PkiStore store) {
        return store.hasAuthority() && store.signsHere();
    }

    private boolean needsAuthority(PkiStore store) {
        return !store.hasAuthority()
                || (newAuthority && !signs(store))
                || !store.authorityCertificate().validity().holdsAt(clock.instant());
    }

    private List<CertificateRequest> missing(KnownCluster cluster) {
        PkiStore store = cluster.pki(clock);
        List<CertificateRequest> all =
                new ClusterCertificates(cluster.spec()).plan().requests();
        return newAuthority && !signs(store) ? all : store.missing(all);
    }

    private List<String> changes(KnownCluster cluster) {
        PkiStore store = cluster.pki(clock);
        List<String> changes = new ArrayList<>();
        if (needsAuthority(store)) {
            changes.add(signs(store) ? "the CA, with the same key" : "a new CA");
        }
        missing(cluster).forEach(request -> changes.add(request.name()));
        return changes;
    }

    private Set<Path> awaited(KnownCluster cluster) {
        PkiStore store = cluster.pki(clock);
        Set<Path> files = new HashSet<>();
        if (needsAuthority(store)) {
            files.add(ClientSettings.authority(cluster.spec(), store));
        }
        for (CertificateRequest request : missing(cluster)) {
            files.add(store.directory().resolve(request.files().certificate()));
            files.add(store.directory().resolve(request.files().key()));
        }
        return files;
    }

    private void issue(KnownCluster cluster) {
        PkiStore store = cluster.pki(clock);
        if (needsAuthority(store) && signs(store)) {
            new StoreRenewals(store).renewAuthority(store.authority(passphrases));
        } else if (needsAuthority(store)) {
            store.createAuthority(
                    cluster.spec().certificates().authority().request(),
                    FileNames.crt(PkiStore.AUTHORITY),
                    Optional.empty());
        }
        List<CertificateRequest> missing = missing(cluster);
        if (!missing.isEmpty()) {
            store.issue(store.authority(passphrases), missing);
        }
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "members will have the certificates of this machine and trust only its CA; those that trusted another are restarted; no data is lost");
    }

    @Override
    public void done(Invocation line, KnownCluster cluster, PlanReport report) {
        PkiStore store = cluster.pki(clock);
        line.note("no data was lost; clients elsewhere need " + store.authorityFile()
                + " and a valid certificate that it signed");
        if (new AuthorityRotation(store, clock).isOpen()) {
            line.note("a rotation of the CA is unfinished: pki rotate-ca "
                    + cluster.spec().name());
        }
    }
}

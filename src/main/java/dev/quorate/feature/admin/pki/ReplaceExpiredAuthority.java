package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.change.certificate.CertificateInstallation;
import dev.quorate.change.certificate.StoreStep;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.step.certificate.OutdatedCertificates;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;

/**
 * Replaces a certificate authority that has expired. Its certificates are no longer trusted, so members serve neither clients
 * nor each other. Nothing has to be kept running, so all members are restarted with new certificates.
 *
 * @param clock decides whether it has expired
 */
record ReplaceExpiredAuthority(Clock clock, PassphraseSource passphrases) implements ClusterOperation {

    @Override
    public String name() {
        return "pki rotate-ca";
    }

    /** Replaces the authority before any etcd client is created: a client would keep showing the expired certificates. */
    @Override
    public void begin(KnownCluster cluster) {
        renew(new AuthorityRotation(cluster.pki(clock), clock), cluster.spec());
    }

    private void renew(AuthorityRotation rotation, ClusterSpec spec) {
        if (rotation.isFinished()) {
            return;
        }
        rotation.prepare(spec.certificates().authority().request());
        rotation.adopt(passphrases);
        rotation.dropFormer();
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        AuthorityRotation rotation = new AuthorityRotation(cluster.pki(), clock);
        Path authority = cluster.pki().authorityFile();
        var outdated = OutdatedCertificates.of(cluster.current(), cluster.pki(), Set.of(), passphrases);
        CertificateInstallation installation = CertificateInstallation.ofAll(
                cluster, authority, () -> outdated.awaitedWith(rotation.isFinished() ? Set.of() : Set.of(authority)));
        String name = cluster.spec().name();
        StoreStep issue = new StoreStep(
                "issue certificates",
                name,
                "create a new CA and reissue all certificates with %s keys"
                        .formatted(rotation.hasSignedOldKeys() ? "the same" : "new"),
                rotation::isFinished,
                () -> renew(rotation, cluster.spec()));
        return List.of(
                Stage.of(issue),
                outdated.issue(),
                installation.distribute(),
                installation.record(),
                installation.start(),
                installation.restart(RestartRules.allowing(true)),
                installation.check(),
                Stage.of(cluster.awaitHealthy()),
                UpdateBundle.all(cluster.pki(), () -> !rotation.isFinished()),
                Stage.of(RotateAuthority.end(rotation, name)));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "the CA has expired; members will get certificates from a new CA, and all members will be"
                        + " restarted");
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }
}

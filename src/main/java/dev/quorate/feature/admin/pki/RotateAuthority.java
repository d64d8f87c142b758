package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.change.certificate.CertificateInstallation;
import dev.quorate.change.certificate.StoreStep;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.records.RecordOperation;
import dev.quorate.change.rolling.ReplaceCertificates;
import dev.quorate.change.step.certificate.OutdatedCertificates;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.TrustChange;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One phase of replacing a cluster's certificate authority. Clients must be updated before the next phase. */
record RotateAuthority(Phase phase, RestartRules rules, PassphraseSource passphrases) implements ClusterOperation {

    /** The phases in order, each with its consequence for members and clients. */
    enum Phase {
        TRUST_BOTH("members will trust a new CA in addition to the old CA; each member will be restarted"),
        ISSUE("members will present certificates from the new CA; clients that do not trust the new CA"
                + " yet will reject them"),
        DROP_OLD("members will no longer trust the old CA, so clients with certificates from the old CA"
                + " will be refused; each member will be restarted");

        private final String consequence;

        Phase(String consequence) {
            this.consequence = consequence;
        }

        /** Its number for the operator, from 1. */
        int number() {
            return List.of(values()).indexOf(this) + 1;
        }

        /** The phases that {@code rotation} has not finished. */
        static List<Phase> left(AuthorityRotation rotation) {
            if (!rotation.isAdopted()) {
                return List.of(values());
            }
            return rotation.trustsFormer() ? List.of(ISSUE, DROP_OLD) : List.of(DROP_OLD);
        }

        /** What clients need after this phase and before the next. */
        private Optional<String> advice(AuthorityRotation rotation) {
            return switch (this) {
                case TRUST_BOTH ->
                    Optional.of("before the next step, clients on other machines must trust both CAs, which are in "
                            + rotation.trusted());
                case ISSUE ->
                    Optional.of(
                            "before the next step, clients on other machines need their new certificates and keys; export"
                                    + " them with: pki export");
                case DROP_OLD -> Optional.empty();
            };
        }
    }

    @Override
    public String name() {
        return "pki rotate-ca";
    }

    @Override
    public String settled() {
        return part().text() + " is already done";
    }

    @Override
    public Plan.Part part() {
        return new Plan.Part(phase.number(), Phase.values().length);
    }

    /** Once the operator has agreed to lose a key's passphrase, a later run does not ask again. */
    @Override
    public void begin(KnownCluster cluster) {
        var rotation = new AuthorityRotation(cluster.pki(Clock.systemUTC()), Clock.systemUTC());
        if (!rotation.hasSignedOldKeys()) {
            rotation.replaceKeys();
        }
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        AuthorityRotation rotation =
                new AuthorityRotation(cluster.pki(), cluster.tools().clock());
        return switch (phase) {
            case TRUST_BOTH -> trustBoth(cluster, rotation);
            case ISSUE -> issue(cluster, rotation);
            case DROP_OLD -> dropOld(cluster, rotation);
        };
    }

    private List<Stage> trustBoth(OperationContext cluster, AuthorityRotation rotation) {
        CertificateInstallation installation =
                CertificateInstallation.ofAuthority(cluster, rotation.trusted(), Set::of);
        Step create = new StoreStep(
                "issue certificates",
                cluster.spec().name(),
                "create the new CA in " + rotation.trusted().getParent(),
                rotation::isOpen,
                () -> rotation.prepare(cluster.spec().certificates().authority().request()));
        return Stage.sequence(
                List.of(
                        cluster.checkAuthority(),
                        Stage.of(create),
                        UpdateBundle.all(cluster.pki(), () -> !rotation.isOpen())),
                installation.inTurn(Stage.NONE, rules),
                List.of(Stage.of(cluster.awaitHealthy())));
    }

    private List<Stage> issue(OperationContext cluster, AuthorityRotation rotation) {
        var outdated = OutdatedCertificates.of(cluster.current(), cluster.pki(), unsigned(rotation), passphrases);
        CertificateInstallation installation = CertificateInstallation.ofAll(
                cluster, rotation.trusted(), () -> outdated.awaitedWith(unsigned(rotation)));
        Step issue = new StoreStep(
                "issue certificates",
                cluster.spec().name(),
                "reissue all certificates with %s keys, signed by the new CA"
                        .formatted(rotation.hasSignedOldKeys() ? "the same" : "new"),
                () -> rotation.isAdopted() && rotation.unsigned().isEmpty(),
                () -> rotation.adopt(passphrases));
        return Stage.sequence(
                List.of(
                        cluster.checkAuthority(),
                        Stage.of(issue),
                        outdated.issue(),
                        UpdateBundle.all(cluster.pki(), () -> !rotation.isAdopted())),
                ReplaceCertificates.inTurn(cluster, installation.distribute()),
                List.of(installation.record(), installation.check(), Stage.of(cluster.awaitHealthy())));
    }

    private Set<Path> unsigned(AuthorityRotation rotation) {
        Set<Path> files = new LinkedHashSet<>();
        rotation.unsigned().stream().map(IssuedCertificate::certificateFile).forEach(files::add);
        if (!rotation.hasSignedOldKeys()) {
            rotation.unsigned().stream().map(IssuedCertificate::keyFile).forEach(files::add);
        }
        return files;
    }

    private List<Stage> dropOld(OperationContext cluster, AuthorityRotation rotation) {
        PkiStore store = cluster.pki();
        CertificateInstallation installation = CertificateInstallation.ofAuthority(
                cluster,
                store.authorityFile(),
                () -> rotation.trustsFormer() ? Set.of(store.authorityFile()) : Set.of());
        Step drop = new StoreStep(
                "drop old authority",
                cluster.spec().name(),
                "trust only the new CA",
                () -> !rotation.trustsFormer(),
                rotation::dropFormer);
        return Stage.sequence(
                List.of(
                        Stage.of(new RecordOperation(cluster, UnfinishedOperations.rotation(cluster.name()))),
                        Stage.of(drop),
                        UpdateBundle.all(store, rotation::trustsFormer)),
                installation.inTurn(Stage.NONE, rules),
                List.of(
                        Stage.of(cluster.awaitHealthy()),
                        Stage.of(end(rotation, cluster.spec().name()))));
    }

    /** Deletes the files that were needed only for the rotation. */
    static Step end(AuthorityRotation rotation, String cluster) {
        return new StoreStep(
                "end rotation",
                cluster,
                "delete " + rotation.trusted().getParent(),
                () -> !rotation.isOpen(),
                rotation::end);
    }

    @Override
    public List<ClientChange> clientChanges(OperationContext cluster) {
        TrustChange.Kind kind = switch (phase) {
            case TRUST_BOTH -> TrustChange.Kind.ADD_AUTHORITY;
            case ISSUE -> TrustChange.Kind.NEW_SERVER_CERTIFICATES;
            case DROP_OLD -> TrustChange.Kind.DROP_AUTHORITY;
        };
        Path both = new AuthorityRotation(cluster.pki(), cluster.tools().clock()).trusted();
        return cluster.spec().tls().clients().needsCertificate() ? List.of(new TrustChange(kind, both)) : List.of();
    }

    @Override
    public String wayBackForClients(KnownCluster cluster) {
        return phase == Phase.DROP_OLD
                ? "run 'pki rotate-ca %s --until-step 2', which makes the members trust the old CA again"
                        .formatted(cluster.name())
                : "leave the rotation as it is, because the members still trust the old CA";
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(phase.consequence);
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        Clock clock = Clock.systemUTC();
        phase.advice(new AuthorityRotation(cluster.pki(clock), clock)).ifPresent(invocation::note);
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return Optional.of(UnfinishedOperations.rotation(cluster.name()));
    }
}

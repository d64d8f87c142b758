package dev.quorate.change.recovery;

import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adoption.CheckAuthority;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.certificate.CertificateInstallation;
import dev.quorate.change.certificate.StoreStep;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.certificate.IssueCertificates;
import dev.quorate.change.step.member.AwaitHealthy;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.FormerAuthorities;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives all members valid certificates of the CA on this machine, whether or not the cluster serves.
 * An expired CA is renewed with its key, so that certificates that it signed for clients stay valid.
 *
 * @param newAuthority whether the operator wants the CA of this machine even if all members work with another
 * @param added whether it follows {@link AddAuthority}, with which the operator has agreed to it
 * @param without the members whose hosts need not answer
 */
public record RecoverCertificates(
        boolean newAuthority, boolean added, List<String> without, PassphraseSource passphrases, Clock clock)
        implements ClusterOperation {
    public static final String NAME = "recover certificates";

    @Override
    public boolean isRecovery() {
        return true;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String settled() {
        return "no certificate needs a repair";
    }

    @Override
    public boolean succeedsWithout(NodeSpec member) {
        return added || without.contains(member.name());
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    /** @throws OperatorException if the cluster needs certificates, and nothing here can sign them */
    public void requireSigner(KnownCluster cluster) {
        for (AuthorityRepair repair : AuthorityRepair.of(cluster, clock)) {
            if (!repair.signs() && !repair.changes().isEmpty()) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s needs new certificates, but the key of its %s is not in %s"
                                .formatted(
                                        cluster.name(),
                                        repair.authority().word(),
                                        repair.store().directory()),
                        "import the CA, or certificates that it signed, with '%s'; if its key is lost, add --new-ca"
                                .formatted(repair.authority().importLine()));
            }
        }
    }

    @Override
    public boolean isAgreed() {
        return added;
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
        List<NodeLayout> able = StartableMembers.ifQuorum(context);
        return List.of(
                checkAuthority(context),
                Stage.of(new StoreStep(
                        IssueCertificates.TITLE,
                        cluster.name(),
                        String.join(", ", changes(cluster)),
                        () -> changes(cluster).isEmpty(),
                        () -> issue(cluster))),
                installation.distribute(),
                installation.copyRevocationLists(),
                installation.record(),
                installation.restartSilent(),
                only(able, installation.start()),
                installation.afterDistribution(able.isEmpty() ? Stage.NONE : Stage.of(context.awaitHealthy(able))),
                only(able, installation.restartAfterRepair()),
                only(able, installation.afterDistribution(installation.check())));
    }

    private static Stage only(List<NodeLayout> members, Stage stage) {
        List<String> names = members.stream().map(NodeLayout::name).toList();
        return new Stage(
                stage.title(),
                stage.order(),
                stage.steps().stream()
                        .filter(step -> names.contains(step.target()))
                        .toList());
    }

    /** If all members work with another CA, the one on this machine is out of date, and would lock their clients out. */
    private Stage checkAuthority(OperationContext context) {
        List<NodeLayout> members = context.current();
        return Stage.of(new CheckAuthority(
                        context.name(), members, context.pki(), clock, Math.max(0, members.size() - 1)))
                .onlyIf(!newAuthority && context.pki().hasAuthority());
    }

    private List<String> changes(KnownCluster cluster) {
        return AuthorityRepair.of(cluster, clock).stream()
                .flatMap(repair -> repair.changes().stream())
                .toList();
    }

    private Set<Path> awaited(KnownCluster cluster) {
        return AuthorityRepair.of(cluster, clock).stream()
                .flatMap(repair -> repair.awaited().stream())
                .collect(Collectors.toSet());
    }

    private void issue(KnownCluster cluster) {
        AuthorityRepair.of(cluster, clock).forEach(repair -> repair.issue(passphrases));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "the members will get certificates from the CA on this machine, and will trust only that"
                        + " CA; a member is restarted only if it trusted a different CA; no data is lost");
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        PkiStore store = cluster.pki(clock);
        if (new FormerAuthorities(store).exist()) {
            invocation.note("no data was lost, and valid client certificates from the old CA keep working");
            invocation.note("members on new hosts will get certificates from the new CA; to connect to them, clients"
                    + " need this file, which contains both CAs: " + store.authorityFile());
            invocation.note("to stop trusting the old CA later, run: pki rotate-ca " + cluster.name());
        } else {
            invocation.note(
                    "no data was lost, and the CA has the same key as before; if a client's own certificate has expired, renew it too");
            invocation.note("if the CA certificate had expired, clients fail until they have the renewed one: "
                    + store.authorityFile());
        }

        if (report.outcomes().stream().noneMatch(outcome -> outcome.step().unwrapped() instanceof AwaitHealthy)) {
            invocation.note("too few members are left for a quorum, so no member was started; next, run: recover "
                    + cluster.name());
        }
        if (new AuthorityRotation(store, clock).isOpen()) {
            invocation.note("a rotation of the CA is unfinished; to continue it, run: pki rotate-ca " + cluster.name());
        }
    }
}

package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.change.certificate.AddAuthority;
import dev.quorate.change.kubernetes.KubeadmRenewal;
import dev.quorate.change.recovery.AuthorityRepair;
import dev.quorate.change.recovery.RecoverCertificates;
import dev.quorate.change.recovery.StartableMembers;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.diagnosis.collect.RenumberedHosts;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;

/** {@code recover certificates}. */
public record CertificateRecoveryCommands(SharedServices shared, ClusterChoice choice) implements CommandGroup {
    private static final Flag<Boolean> NEW_CA =
            Flag.bool("new-ca", "create a new CA, if the key of the old CA is lost; the members then trust both");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named(
                        "recover certificates", "Replaces expired or wrong certificates, even if the cluster is down")
                .group("Recovery")
                .longRunning()
                .details("""
    Issues new certificates for those that have expired or are missing, renews an expired CA, and installs the certificates and the CA from this machine on every host. Members that still do not respond are restarted together. Other members are restarted one at a time, and only if their CA has changed. No data is changed. If too few members have their data to form a quorum, no member is started.
    With --new-ca, members keep their valid certificates from the old CA, and existing clients keep working. Members on new hosts get certificates from the new CA, which their clients must trust.
    For kubeadm's static pods, kubeadm renews the expired certificates on each node, with its own CA.

    If the command is interrupted, run it again.
      recover certificates
      recover certificates prod --dry-run""")
                .effect(Effect.DISRUPTS)
                .changes(choice::target)
                .arguments(ClusterChoice.NAME)
                .flags(ClusterChoice.FILE, NEW_CA, RecoveryCommands.WITHOUT)
                .flags(
                        PassphraseFlags.FILE,
                        PassphraseFlags.ENVIRONMENT,
                        SudoFlags.FILE,
                        SudoFlags.ENVIRONMENT,
                        PlanHash.APPROVE)
                .runs(this::recover));
    }

    private void recover(Invocation invocation) throws Exception {
        KnownCluster cluster =
                new RenumberedHosts(shared.clusterHosts(), shared.working()).find(choice.cluster(invocation));
        new ClusterCertificates(cluster.spec()).requireUsed();
        invocation.get(RecoveryCommands.WITHOUT).forEach(cluster::member);
        MemberOwner.require(OwnerTask.REPAIR_CERTIFICATES, cluster.spec());
        if (MemberOwner.of(cluster.spec()).issuer() == MemberOwner.Issuer.KUBEADM) {
            renewWithKubeadm(invocation, cluster);
        } else {
            issueHere(invocation, cluster);
        }
    }

    private void issueHere(Invocation invocation, KnownCluster cluster) throws Exception {
        shared.operations().access().joinIfNew(invocation, cluster);
        boolean adds = addsAuthority(invocation, cluster);
        if (adds) {
            shared.operations().run(invocation, cluster, new AddAuthority(RecoverCertificates.NAME));
        }
        if (!adds || !invocation.dryRun()) {
            repair(invocation, cluster, adds);
        }
    }

    private void renewWithKubeadm(Invocation invocation, KnownCluster cluster) throws Exception {
        if (invocation.get(NEW_CA)) {
            MemberOwner.require(OwnerTask.REPLACE_CA, cluster.spec());
        }
        shared.operations()
                .run(
                        invocation,
                        cluster,
                        KubeadmRenewal.ofExpired(
                                RecoverCertificates.NAME,
                                new KubeadmRenewal.Repair(
                                        invocation.get(RecoveryCommands.WITHOUT), StartableMembers::ifQuorum)));
    }

    private boolean addsAuthority(Invocation invocation, KnownCluster cluster) {
        boolean hasKeys = AuthorityRepair.of(cluster, shared.clock()).stream().allMatch(AuthorityRepair::signs);
        return (invocation.get(NEW_CA) && !hasKeys)
                || AddAuthority.isUnfinished(cluster.spec(), cluster.pki(shared.clock()));
    }

    private void repair(Invocation invocation, KnownCluster cluster, boolean added) throws Exception {
        var recovery = new RecoverCertificates(
                invocation.get(NEW_CA),
                added,
                invocation.get(RecoveryCommands.WITHOUT),
                shared.passphrases().once(invocation),
                shared.clock());
        recovery.requireSigner(cluster);
        boolean hadOtherLogin = cluster.clusterDirectory().hasCertificatesFromElsewhere();
        shared.operations().run(invocation, cluster, recovery);
        if (!invocation.dryRun() && (hadOtherLogin || invocation.get(NEW_CA))) {
            shared.clusterContexts()
                    .update(cluster.name(), shared.operations().access().connection(cluster), invocation::note);
        }
    }
}

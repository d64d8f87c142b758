package dev.quorate.feature.admin.pki;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.RollingFlags;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.admin.pki.RotateAuthority.Phase;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.file.SettingPath;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;

/** {@code pki rotate-ca}. */
record RotationCommands(SharedServices shared) implements CommandGroup {

    private static final String DETAILS = """
        The rotation has three steps. Each step is a separate plan that you confirm. Updated clients keep working throughout.
          1. Members trust the new CA in addition to the old CA. They are restarted one at a time.
          2. Members and clients get new keys, and certificates from the new CA. Revoked certificates are not reissued.
          3. Members stop trusting the old CA. They are restarted one at a time.
        A certificate whose key is not on this machine is not reissued either; its owner must send a new request.

        Before step 2, clients on other machines must trust both CAs. Before step 3, they need their new certificates and keys. Each step updates the bundles that 'pki export' wrote on this machine. Use --until-step to stop after a step, copy the bundles to the clients, and then run the command again.
        If the cluster contains Kubernetes keys, or if you exported files for kubeadm, the rotation stops after step 1. If API servers are running, it also stops after step 2. Copy the new files to the API servers, restart them, and run the command again.

        If a restarted member refuses a client that was served before, the rotation stops before the next member. To undo an incomplete step 3, use --until-step 2. If the command is interrupted, run it again. If the CA has already expired, all steps are done at once.
          pki rotate-ca prod
          pki rotate-ca prod --until-step 1
          pki rotate-ca prod --dry-run""";

    private static final Flag<Integer> UNTIL = Flag.value(
            "until-step",
            ValueType.of("step", RotationCommands::step),
            Phase.DROP_OLD.number(),
            "stops after step 1, 2 or 3");

    private static final Flag<Boolean> NEW_KEYS =
            Flag.bool("new-keys", "replaces the keys even if they have a passphrase; the new keys have none");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("pki rotate-ca", "Replaces the CA of a cluster while the cluster stays available")
                        .group(CertificateCommands.GROUP)
                        .longRunning()
                        .details(DETAILS)
                        .effect(Effect.DISRUPTS)
                        .changes(shared.clusterChoice()::target)
                        .arguments(ClusterChoice.NAME)
                        .flags(ClusterChoice.FILE, UNTIL, NEW_KEYS, RollingFlags.OUTAGE, RollingFlags.SOAK)
                        .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                        .flags(PlanHash.APPROVE)
                        .runs(this::rotate));
    }

    private void rotate(Invocation invocation) throws Exception {
        List<String> last = List.of(invocation.get(UNTIL).toString());
        run(
                invocation,
                shared.clusterChoice().cluster(invocation).draft().take(SettingPath::describesNewCertificates),
                new ChangeOrder(ChangeOrder.Kind.ROTATE_CA, last, invocation.get(RollingFlags.SOAK)),
                invocation.get(NEW_KEYS));
    }

    void run(Invocation invocation, KnownCluster cluster, ChangeOrder order) throws Exception {
        run(invocation, cluster, order, false);
    }

    private void run(Invocation invocation, KnownCluster cluster, ChangeOrder order, boolean newKeys) throws Exception {
        MemberOwner.require(OwnerTask.REPLACE_CA, cluster.spec());
        new ClusterCertificates(cluster.spec()).requireUsed();
        shared.operations().access().joinIfNew(invocation, cluster);
        AuthorityRotation rotation = new AuthorityRotation(cluster.pki(shared.clock()), shared.clock());
        requireNotBegunElsewhere(rotation, cluster);
        requirePossible(rotation, order);
        new IssueForAdopted(order.title(), shared, shared.passphrases().once(invocation))
                .runIfNeeded(invocation, cluster);
        new RotationRun(shared, invocation, cluster, order).run(rotation, newKeys);
    }

    private static int step(String word) throws BadValueException {
        if (!word.matches("[123]")) {
            throw new BadValueException("must be 1, 2 or 3");
        }
        return Integer.parseInt(word);
    }

    /** A second rotation would create another CA than the one that members and clients have been given. */
    private static void requireNotBegunElsewhere(AuthorityRotation rotation, KnownCluster cluster) {
        JournalFile mark = cluster.clusterDirectory().state(StateFile.ROTATION);
        if (mark.exists() && !rotation.isOpen()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a CA rotation of %s was started on another machine, which has the new CA"
                            .formatted(cluster.name()),
                    "continue it there, or copy the cluster's pki directory from that machine; if the rotation has finished or that machine is lost, delete "
                            + mark);
        }
    }

    /** Resuming never starts a rotation of its own. */
    private static void requirePossible(AuthorityRotation rotation, ChangeOrder order) {
        rotation.requireSigner();
        if (order.resumed() && !rotation.isOpen()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "there is no unfinished CA rotation on this machine",
                    "copy the cluster's pki directory from the machine that started the rotation; if the"
                            + " rotation is already finished, run 'cluster abort'");
        }
    }
}

package dev.quorate.feature.admin.pki;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.home.ClusterChoice;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.RollingFlags;
import dev.quorate.change.view.PlanHash;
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
import dev.quorate.model.spec.KubeadmJob;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;

/** {@code pki rotate-ca}. */
final class RotationCommands implements CommandGroup {

    private static final String DETAILS = """
        Three steps, each a plan of its own that you agree to; nobody is refused in between:
          1. members trust the new CA besides the old one; they are restarted one at a time
          2. all certificates are signed again by the new CA, with the keys they have, and put onto the hosts
          3. members no longer trust the old CA; they are restarted one at a time
        Before step 2 clients elsewhere must trust both, before step 3 they need certificates of the new CA. Bundles written by 'pki export' on this machine are updated in each step: stop after it with --until-step, \
        copy them to the clients, and go on.
        With keys of Kubernetes or a kubeadm export, it stops after step 1 until the API servers have the new files and were restarted; \
        if API servers run, also after step 2. Then run it again.

        If it is interrupted, run it again. If the CA has already expired, all is done at once.
          pki rotate-ca prod
          pki rotate-ca prod --until-step 1
          pki rotate-ca prod --dry-run\
        """;

    private static final Flag<Integer> UNTIL = Flag.value(
            "until-step",
            ValueType.of("step", RotationCommands::step),
            Phase.DROP_OLD.number(),
            "stops after step 1, 2 or 3");

    private final SharedServices shared;
    private final ClusterChoice choice;

    RotationCommands(SharedServices shared) {
        this.shared = shared;
        this.choice = new ClusterChoice(shared.home(), shared.sessions());
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("pki rotate-ca", "Replaces the CA of a cluster while it serves")
                .group(CertificateCommands.GROUP)
                .longRunning()
                .details(DETAILS)
                .effect(Effect.DISRUPTS)
                .changes(choice::target)
                .arguments(ClusterChoice.NAME)
                .flags(ClusterChoice.FILE, UNTIL, RollingFlags.OUTAGE, RollingFlags.SOAK)
                .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .flags(PlanHash.APPROVE)
                .runs(this::rotate));
    }

    private void rotate(Invocation line) throws Exception {
        List<String> last = List.of(line.get(UNTIL).toString());
        run(line, choice.cluster(line), new ChangeOrder(ChangeOrder.Kind.ROTATE_CA, last, line.get(RollingFlags.SOAK)));
    }

    void run(Invocation line, KnownCluster cluster, ChangeOrder order) throws Exception {
        KubeadmJob.REPLACE_CA.refuseFor(cluster.spec());
        new ClusterCertificates(cluster.spec()).requireUsed();
        AuthorityRotation rotation = new AuthorityRotation(cluster.pki(shared.clock()), shared.clock());
        requirePossible(rotation, order);
        new IssueForAdopted(order.title(), shared, shared.passphrases().once(line)).runIfNeeded(line, cluster);
        new RotationRun(shared, line, cluster, order).run(rotation);
    }

    private static int step(String word) throws BadValueException {
        if (!word.matches("[123]")) {
            throw new BadValueException("not 1, 2 or 3");
        }
        return Integer.parseInt(word);
    }

    /** Resuming never starts a rotation of its own. */
    private static void requirePossible(AuthorityRotation rotation, ChangeOrder order) {
        rotation.requireSigner();
        if (order.resumed() && !rotation.isOpen()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "this machine has no unfinished rotation of the CA",
                    "copy the cluster's pki folder from the machine that started it; if it is finished, run 'cluster abort'");
        }
    }
}

package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.runner.RollingChange;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.admin.pki.RotateAuthority.Phase;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.model.pki.AuthorityRotation;
import java.util.List;

/** Runs the phases of a rotation that are left, until one after which clients must be updated. */
record RotationRun(SharedServices shared, Invocation invocation, KnownCluster cluster, ChangeOrder order) {
    private static final String STOPS =
            "if Kubernetes uses the cluster, the rotation stops here until the API servers are restarted";

    /** @param asked whether the operator has asked for new keys, although that is the default */
    void run(AuthorityRotation rotation, boolean asked) throws Exception {
        var keys = new RotationKeys(cluster.spec(), cluster.pki(shared.clock()), rotation);
        keys.require(asked);
        keys.notes().forEach(invocation::note);
        RollingChange change = new RollingChange(shared.operations(), order);
        PassphraseSource passphrases = shared.passphrases().once(invocation);
        if (rotation.hasExpired()) {
            change.run(invocation, cluster, new ReplaceExpiredAuthority(shared.clock(), passphrases), true);
            return;
        }
        int last = Character.digit(order.arguments().getFirst().charAt(0), 10);
        if (last == Phase.ISSUE.number() && rotation.isAdopted() && !rotation.trustsFormer()) {
            change.run(invocation, cluster, new TrustOldAuthority(order.rules(invocation)), true);
            return;
        }
        runPhases(
                change,
                rotation.isOpen(),
                Phase.left(rotation).stream()
                        .filter(phase -> phase.number() <= last)
                        .map(phase -> new RotateAuthority(phase, order.rules(invocation), passphrases))
                        .toList());
    }

    /** @param resumed whether an earlier run may have done the first step, whose demands on the clients must not be repeated */
    private void runPhases(RollingChange change, boolean resumed, List<RotateAuthority> steps) throws Exception {
        ApiServerPause pause = pause();
        for (RotateAuthority step : steps) {
            boolean last = step.equals(steps.getLast());
            pause.requireRestartedFor(step.phase(), invocation.dryRun());
            boolean pauses = pause.mayFollow(step.phase());
            boolean mayBeDone = invocation.dryRun() || (resumed && !pauses && step.equals(steps.getFirst()));
            if (mayBeDone
                    && !last
                    && shared.operations()
                            .preview()
                            .of(invocation, cluster, step)
                            .settled()) {
                invocation.note(
                        "step %d of 3 is already done".formatted(step.phase().number()));
                continue;
            }

            PlanReport report = change.run(invocation, cluster, step, last || pauses);
            if (invocation.dryRun() && !report.settled() && !last) {
                invocation.note(pauses ? STOPS : "the next step can be shown only after this step has run");
                return;
            }
            if (pauses && !invocation.dryRun() && pause.follows(step.phase())) {
                stop(pause.begin(step.phase()), last);
            }
        }
    }

    private ApiServerPause pause() {
        return new ApiServerPause(
                cluster.spec().name(),
                cluster.pki(shared.clock()),
                () -> shared.clients().connect(shared.operations().access().connection(cluster)),
                shared.clock());
    }

    /** @param wanted whether the operator has asked to stop here */
    private void stop(Failure stop, boolean wanted) {
        if (!wanted) {
            throw new OperatorException(stop);
        }
        invocation.note(stop.what());
        invocation.note("to continue, " + stop.hint());
    }
}

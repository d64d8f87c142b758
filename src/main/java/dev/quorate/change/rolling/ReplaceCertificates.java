package dev.quorate.change.rolling;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adoption.CheckCertificates;
import dev.quorate.adoption.CompareCertificates;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.certificate.TlsPort;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterCertificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives a running member new certificates. etcd reads its certificate for each connection, so a file takes effect as soon as it is
 * written. The member is therefore checked before the next one is changed, and gets its previous files back if the new ones do not work.
 *
 * @param wrapped copies the files
 */
public record ReplaceCertificates(OperationContext cluster, RollingMember rolling, Step wrapped)
        implements ForwardingStep {

    private static final Duration TO_TAKE_EFFECT = Duration.ofSeconds(10);

    /** The stages that run {@code distribution} for a plan that restarts no member. */
    public static List<Stage> inTurn(OperationContext cluster, Stage distribution) {
        if (cluster.cluster().isNew() || distribution.steps().isEmpty()) {
            return List.of(distribution);
        }
        return inTurn(
                cluster,
                distribution,
                RollingMember.all(cluster.current(), member -> RollingMember.inspect(cluster, member, List.of())));
    }

    /**
     * The stages that run {@code distribution}: at once where no member runs, and one member after another elsewhere. They omit the
     * members that get their certificates with their restart.
     */
    public static List<Stage> inTurn(OperationContext cluster, Stage distribution, List<RollingMember> members) {
        List<Step> atOnce = new ArrayList<>();
        List<Step> inTurn = new ArrayList<>();
        for (Step step : distribution.steps()) {
            Optional<RollingMember> running = members.stream()
                    .filter(member ->
                            member.runs() && member.layout().host().name().equals(step.target()))
                    .findFirst();
            if (running.isEmpty() || step.unwrapped() instanceof CompareCertificates) {
                atOnce.add(step);
            } else if (!running.get().isRestarted()) {
                inTurn.add(new ReplaceCertificates(cluster, running.get(), step));
            }
        }
        return List.of(
                Stage.parallel(inTurn, step -> new CheckPreconditions(step.target(), List.of(Stage.of(step))))
                        .onlyIf(inTurn.size() + atOnce.size() > 1),
                Stage.parallel(atOnce, step -> step),
                Stage.oneByOne(inTurn, step -> step));
    }

    @Override
    public StepLabel label() {
        return new StepLabel("replace certificates", wrapped.target());
    }

    @Override
    public boolean isPausePoint() {
        return true;
    }

    /** A member can get its certificates first, and its new addresses, settings or binary in a later step. */
    @Override
    public boolean completesMember() {
        return member().move().isEmpty() && !rolling.mayNeedRestart();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = wrapped.inspect();
        List<Path> trusted = new ClusterCertificates(member().spec()).trusted();
        boolean needsRestart = state instanceof StepState.Needed needed
                && needed.changes().stream().anyMatch(change -> trusted.stream().anyMatch(change::isOf));
        return rolling.waits() && needsRestart ? StepState.done("the member gets them when it is restarted") : state;
    }

    /** Only what has worked before must work afterwards: the new files may be a part of a repair, and a firewall may hide a port. */
    @Override
    public void apply() throws InterruptedException {
        Optional<Long> process = member().node().status().process().map(ServiceStatus.Running::pid);
        List<TlsPort> ports = TlsPort.of(member());
        List<Path> served = ports.stream()
                .map(port -> port.files().certificate())
                .distinct()
                .toList();
        if (process.isEmpty() || member().host().files().stats(served).isEmpty()) {
            wrapped.apply(); // there is nothing to lose
            return;
        }
        boolean valid = fault().isEmpty();
        List<TlsPort> working = new ArrayList<>();
        for (TlsPort port : ports) {
            if (presentsItsFile(port)) {
                working.add(port);
            }
        }
        PreviousFiles previous = new PreviousFiles(member().node());
        previous.keep(process.get(), MemberSteps.certificateFiles(member()));
        try {
            wrapped.apply();
            if (valid) {
                requireValid();
            }
            requirePresented(working);
        } catch (OperatorException e) {
            throw WayBack.adding(e, previous.putBackWithoutRestart());
        }
        previous.discard();
    }

    private Optional<String> fault() throws InterruptedException {
        List<NodeLayout> peers = cluster.current().stream()
                .filter(other -> !other.name().equals(member().name()))
                .toList();
        StepState state = new CheckCertificates(member(), cluster.tools().clock(), peers, false).inspect();
        return state instanceof StepState.Blocked blocked ? Optional.of(blocked.reason()) : Optional.empty();
    }

    private void requireValid() throws InterruptedException {
        Optional<String> fault = fault();
        if (fault.isPresent()) {
            throw failure(fault.get());
        }
    }

    private void requirePresented(List<TlsPort> working) throws InterruptedException {
        Polling polling = new Polling(cluster.tools().pause(), TO_TAKE_EFFECT, Duration.ofSeconds(2));
        for (TlsPort port : working) {
            if (!polling.until(() -> presentsItsFile(port))) {
                throw failure(
                        "the %s port does not present %s; etcd probably cannot read that file or its key, or they do not belong together"
                                .formatted(port.name(), port.files().certificate()));
            }
        }
    }

    private boolean presentsItsFile(TlsPort port) throws InterruptedException {
        Optional<Certificate> file = member().host()
                .files()
                .present(port.files().certificate())
                .flatMap(found -> PemFiles.chain(found.content()))
                .map(CertificateChain::leaf);
        try {
            return file.equals(Optional.of(port.presented(cluster.tools().clients())));
        } catch (OperatorException _) {
            return false;
        }
    }

    private NodeLayout member() {
        return rolling.layout();
    }

    private OperatorException failure(String reason) {
        return OperatorException.of(
                ExitCode.ERROR,
                "the new certificates do not work: " + reason,
                "check the certificates on this machine with 'pki lint', and correct them");
    }
}

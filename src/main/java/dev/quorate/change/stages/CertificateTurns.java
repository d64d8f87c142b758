package dev.quorate.change.stages;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adoption.CheckCertificates;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.certificate.TlsPort;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Postponed;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives running members new certificates one after another. etcd reads its certificate for each connection, so a file takes effect as soon as
 * it is written. Each member is therefore checked before the next, and gets its previous files back if the new ones do not work.
 */
public final class CertificateTurns {

    private static final Duration TO_TAKE_EFFECT = Duration.ofSeconds(10);

    private final OperationContext cluster;
    private final List<Turn> turns = new ArrayList<>();

    public CertificateTurns(OperationContext cluster) {
        this.cluster = cluster;
    }

    /** The stages of {@link #postponing} and {@link #replace}. */
    public static List<Stage> of(OperationContext cluster, Stage distribution) {
        CertificateTurns turns = new CertificateTurns(cluster);
        return List.of(turns.postponing(distribution), turns.replace());
    }

    /**
     * {@code distribution}, which still inspects all hosts before any is changed, but leaves running members to {@link #replace}. A step that waits
     * for a restart continues to do so.
     */
    Stage postponing(Stage distribution) {
        return cluster.cluster().isNew() ? distribution : distribution.map(this::postponing);
    }

    private Step postponing(Step step) {
        for (NodeLayout member : cluster.current()) {
            if (member.host().name().equals(step.target())) {
                Postponed usual = step instanceof Postponed postponed ? postponed : new Postponed(step, () -> false);
                Turn turn = new Turn(usual.wrapped(), member);
                turns.add(turn);
                return new Postponed(usual.wrapped(), () -> usual.condition().holds() || turn.takeOver());
            }
        }
        return step;
    }

    /** Has nothing to do in a preview, which shows the files in the stage of {@link #postponing}. */
    Stage replace() {
        return Stage.oneByOne(turns, turn -> turn);
    }

    private final class Turn implements ForwardingStep {

        private final Step distribution;
        private final NodeLayout member;
        private final List<TlsPort> ports;
        private volatile Optional<Long> process = Optional.empty();

        Turn(Step distribution, NodeLayout member) {
            this.distribution = distribution;
            this.member = member;
            this.ports = TlsPort.of(member);
        }

        /** Whether the member runs and has certificates. Otherwise there is nothing to lose. */
        boolean takeOver() throws InterruptedException {
            List<Path> files = ports.stream()
                    .map(port -> port.files().certificate())
                    .distinct()
                    .toList();
            if (!member.host().files().stats(files).isEmpty()) {
                process = member.node().status().process().map(ServiceStatus.Running::pid);
            }
            return process.isPresent();
        }

        @Override
        public Step wrapped() {
            return distribution;
        }

        @Override
        public StepLabel label() {
            return new StepLabel("replace certificates", distribution.target());
        }

        @Override
        public boolean isPausePoint() {
            return true;
        }

        @Override
        public StepState inspect() throws InterruptedException {
            return process.isPresent() ? distribution.inspect() : StepState.done();
        }

        /** Only what has worked before must work afterwards: the new files may be a part of a repair, and a firewall may hide a port. */
        @Override
        public void apply() throws InterruptedException {
            boolean valid = fault().isEmpty();
            List<TlsPort> working = new ArrayList<>();
            for (TlsPort port : ports) {
                if (presentsItsFile(port)) {
                    working.add(port);
                }
            }
            PreviousFiles previous = new PreviousFiles(member.node());
            previous.keep(process.orElseThrow(), MemberSteps.certificateFiles(member));
            try {
                distribution.apply();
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
                    .filter(other -> !other.name().equals(member.name()))
                    .toList();
            StepState state = new CheckCertificates(member, cluster.tools().clock(), peers, false).inspect();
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
            Optional<Certificate> file = member.host()
                    .files()
                    .present(port.files().certificate())
                    .flatMap(found -> PemFiles.chain(found.content()))
                    .map(CertificateChain::leaf);
            try {
                return file.equals(Optional.of(port.presented()));
            } catch (OperatorException _) {
                return false;
            }
        }

        private OperatorException failure(String reason) {
            return OperatorException.of(
                    ExitCode.ERROR,
                    "the new certificates do not work: " + reason,
                    "check the certificates on this machine with 'pki lint', and correct them");
        }
    }
}

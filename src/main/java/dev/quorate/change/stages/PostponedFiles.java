package dev.quorate.change.stages;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.cluster.node.AwaitedChanges.Awaited;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Postponed;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps that write the files of one member. If the member serves and must be restarted for them, they are all postponed until
 * right before that restart, so that the other members can always restart from what is on their disks. A member that is down or
 * broken gets its files at once, because they may be what repairs it.
 */
public final class PostponedFiles {

    private final Node node;
    private final RunningCluster cluster;
    private final List<Node> members;
    private final List<Awaited> changes;
    private final List<Step> steps = new ArrayList<>();
    private Optional<Boolean> postponed = Optional.empty();
    private volatile Optional<Long> outdatedProcess = Optional.empty();

    /**
     * @param members all members that the plan works on
     * @param changes the changes for which the member must be restarted
     */
    public PostponedFiles(Node node, RunningCluster cluster, List<Node> members, List<Awaited> changes) {
        this.node = node;
        this.cluster = cluster;
        this.members = List.copyOf(members);
        this.changes = List.copyOf(changes);
    }

    /** {@code step} for its usual place in the plan. Postponed steps run in the order in which they were added. */
    public Postponed add(Step step) {
        steps.add(step);
        return new Postponed(step, this::arePostponed);
    }

    /** The step that writes the postponed files and restarts the member. It belongs in every plan that has an {@link #add}ed step. */
    public Step restart(RestartMember restart, WayBack.ChangedFiles files) {
        return new Restart(restart, files);
    }

    /** Remembers that the member needs a restart. The reason may no longer be visible by then, as after a reload of systemd by anybody. */
    RestartCause asFound() {
        return () -> outdatedProcess.isPresent()
                        && changes.stream().noneMatch(Awaited::isOpen)
                        && outdatedProcess.equals(process(node.status()))
                ? StepState.needed("its process was found to be outdated earlier in this run")
                : StepState.done();
    }

    private static Optional<Long> process(ServiceStatus status) {
        return status.process().map(ServiceStatus.Running::pid);
    }

    private synchronized boolean arePostponed() throws InterruptedException {
        if (postponed.isEmpty()) {
            ServiceStatus status = node.status();
            postponed = Optional.of(status.alive() && needRestart() && isServing());
            outdatedProcess = postponed.get() ? process(status) : Optional.empty();
        }
        return postponed.get();
    }

    private synchronized List<Step> postponedSteps() {
        return postponed.orElse(false) ? List.copyOf(steps) : List.of();
    }

    private boolean needRestart() throws InterruptedException {
        for (Awaited change : changes) {
            if (changes.stream().noneMatch(Awaited::isOpen)) {
                change.inspect();
            }
        }
        return changes.stream().anyMatch(Awaited::isOpen);
    }

    /** A member without a leader counts if that is only because most of the others are down. */
    private boolean isServing() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            ProbeResult found = ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT);
            if (found.refusal()
                    .filter(failure -> failure.refusal().isAboutLogin())
                    .isPresent()) {
                return true;
            }
            Optional<MemberState> self = found instanceof ClusterState state
                    ? state.members().stream()
                            .filter(member -> node.isCalled(member.name())
                                    && member.status().isPresent())
                            .findFirst()
                    : Optional.empty();
            return self.isPresent() && (self.get().healthy() || mostAreDown());
        }
    }

    private boolean mostAreDown() throws InterruptedException {
        return 2 * Collections.frequency(Node.states(members), ServiceStatus.State.RUNNING) <= members.size();
    }

    private final class Restart implements ForwardingStep {

        private final RestartMember restart;
        private final WayBack.ChangedFiles files;
        private volatile boolean written;

        Restart(RestartMember restart, WayBack.ChangedFiles files) {
            this.restart = restart;
            this.files = files;
        }

        @Override
        public Step wrapped() {
            return restart;
        }

        @Override
        public StepState inspect() throws InterruptedException {
            StepState state = restart.inspect();
            if (state instanceof StepState.Done && !written && !postponedSteps().isEmpty()) {
                return StepState.needed("the member does not have its new files yet");
            }
            if (state instanceof StepState.Needed(String why, List<Change> more) && bringsFiles(more)) {
                Change writing =
                        Change.of("write its new files only now, and put the previous ones back if it does not start");
                return StepState.needed(
                        why, Stream.concat(Stream.of(writing), more.stream()).toList());
            }
            return state;
        }

        /** For a preview. A restart costs a vote only if the member serves. */
        private boolean bringsFiles(List<Change> ofRestart) {
            return !steps.isEmpty()
                    && changes.stream().anyMatch(Awaited::isOpen)
                    && ofRestart.stream().anyMatch(Change.VotingChange.class::isInstance);
        }

        @Override
        public void apply() throws InterruptedException {
            new SwitchMember(title(), node.name(), postponedSteps(), new WayBack(restart, files)).apply();
            written = true;
        }

        @Override
        public List<String> notes() {
            return Stream.concat(postponedSteps().stream(), Stream.of(restart))
                    .flatMap(step -> step.notes().stream())
                    .toList();
        }
    }
}

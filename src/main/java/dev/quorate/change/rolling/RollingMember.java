package dev.quorate.change.rolling;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.restart.AwaitedChanges.Awaited;
import dev.quorate.cluster.start.Listeners;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A member of an existing cluster, with the decision when it gets its files. If it serves and must be restarted for them, it gets them in
 * the step that restarts it, so that the other members can always restart from what is on their disks. A member that is down or broken
 * gets them earlier, because they may be what repairs it.
 *
 * @param changes the changes for which it must be restarted
 * @param process the ID of its process when the plan was built
 */
public record RollingMember(
        NodeLayout layout, List<Awaited> changes, Need need, Standing standing, Optional<Long> process) {

    /** Whether its new files need a restart. */
    enum Need {
        NO,
        /** That depends on a certificate or a binary that the plan has yet to get. */
        UNKNOWN,
        YES
    }

    /** What this machine can tell about it. */
    enum Standing {
        /** It serves, or nothing shows that it does not. */
        SERVING,
        /** It listens for clients, but this machine cannot reach it. */
        HIDDEN,
        BROKEN
    }

    /** For a plan in which {@code layout} gets all its files at once. */
    public static RollingMember atOnce(NodeLayout layout) {
        return new RollingMember(layout, List.of(), Need.NO, Standing.BROKEN, Optional.empty());
    }

    /** Inspects the member and its {@code changes}. */
    public static RollingMember inspect(OperationContext cluster, NodeLayout layout, List<Awaited> changes)
            throws InterruptedException {
        ServiceStatus status = layout.node().status();
        if (status.state() != ServiceStatus.State.RUNNING) {
            return atOnce(layout);
        }
        Need need = need(changes);
        Standing standing =
                need == Need.NO ? Standing.SERVING : standing(cluster, layout.node(), cluster.etcd(List.of(layout)));
        return new RollingMember(layout, changes, need, standing, process(status));
    }

    /** Applies {@code inspection} to all of {@code members} at the same time, while a plan is built. */
    public static <T> List<RollingMember> all(List<T> members, ParallelWork.Work<T, RollingMember> inspection) {
        try {
            return ParallelWork.onHosts(members, inspection);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private static Need need(List<Awaited> changes) throws InterruptedException {
        for (Awaited change : changes) {
            change.inspect();
            if (change.isOpen()) {
                return Need.YES;
            }
        }
        return changes.stream().anyMatch(Awaited::isUnknown) ? Need.UNKNOWN : Need.NO;
    }

    /** @param own the cluster, at the endpoints of {@code node} alone */
    static Standing standing(OperationContext cluster, Node node, RunningCluster own) throws InterruptedException {
        try (EtcdClient client = cluster.etcd().connect()) {
            ProbeResult found = ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT);
            if (found.refusal()
                            .filter(failure -> failure.refusal().isAboutLogin())
                            .isPresent()
                    || (found instanceof ProbeResult.Nothing nothing
                            && !nothing.failedHandshakes(client).isEmpty())) {
                return Standing.SERVING; // it is this machine that no member accepts
            }
            Optional<ClusterState> state =
                    found instanceof ClusterState answer ? Optional.of(answer) : Optional.empty();
            Optional<MemberState> self = state.stream()
                    .flatMap(answer -> answer.members().stream())
                    .filter(member -> node.isCalled(member.name()))
                    .findFirst();
            if (self.flatMap(MemberState::status).isPresent()) {
                return self.get().healthy() || mostAreDown(cluster) ? Standing.SERVING : Standing.BROKEN;
            }
            boolean heard = self.filter(member -> state.orElseThrow().hides(member) && !hasFailedHandshake(member))
                    .isPresent();
            boolean blocked = heard || own.settings().endpoints().stream().noneMatch(client::listens);
            return blocked && listensForClients(node) ? Standing.HIDDEN : Standing.BROKEN;
        } catch (OperatorException _) {
            return Standing.SERVING; // as when the plan has yet to issue the certificate of this machine
        }
    }

    private static boolean hasFailedHandshake(MemberState member) {
        return member.failure()
                .filter(failure -> failure.refusal() == Refusal.TLS_FAILED)
                .isPresent();
    }

    /** Then a member without a leader is not at fault. */
    private static boolean mostAreDown(OperationContext cluster) throws InterruptedException {
        List<Node> members = OperationContext.nodes(cluster.current());
        return 2 * Collections.frequency(Node.states(members), ServiceStatus.State.RUNNING) <= members.size();
    }

    private static boolean listensForClients(Node node) throws InterruptedException {
        List<Integer> ports = node.settings().list(Setting.LISTEN_CLIENT_URLS).stream()
                .map(url -> new Endpoint(url).port())
                .toList();
        List<URI> urls = node.runtime().isolation().portsOnHost(node, node.listenAddresses());
        Listeners listeners = Listeners.of(node.host());
        List<URI> forClients =
                urls.stream().filter(url -> ports.contains(url.getPort())).toList();
        return !forClients.isEmpty() && forClients.stream().allMatch(listeners::serves);
    }

    private static Optional<Long> process(ServiceStatus status) {
        return status.process().map(ServiceStatus.Running::pid);
    }

    /** Whether it gets its files in {@link #restart}. */
    public boolean waits() {
        return need != Need.NO && standing != Standing.BROKEN;
    }

    /** Whether its certificates can wait for {@link #restart} too, because that is certain to happen. */
    public boolean isRestarted() {
        return waits() && need == Need.YES;
    }

    /** Whether {@link #restart} may still have something to do, by the latest inspection of each change. */
    boolean mayNeedRestart() {
        return need == Need.YES || changes.stream().anyMatch(change -> change.isOpen() || change.isUnknown());
    }

    public boolean runs() {
        return process.isPresent();
    }

    /** Finds out, before any member is changed, whether this one can get {@code files} in its turn. */
    public Step check(List<? extends Step> files) {
        return need == Need.YES && standing == Standing.HIDDEN
                ? new CheckReachable(layout.name())
                : new CheckPreconditions(layout.name(), List.of(Stage.parallel(files, file -> file)));
    }

    private record CheckReachable(String member) implements CheckStep {

        @Override
        public StepLabel label() {
            return new StepLabel("check preconditions", member);
        }

        @Override
        public StepState inspect() {
            return StepState.blocked(
                    "it is running and listens for clients, but does not respond to this machine, so Quorate could not"
                            + " check it after a restart",
                    Hint.fix("let this machine reach the client port of " + member)
                            .thenRepeat());
        }
    }

    /** A need that was seen when the plan was built may be invisible later, as after a reload of systemd by anybody. */
    public RestartCause asFound() {
        return () -> isRestarted()
                        && changes.stream().noneMatch(Awaited::isOpen)
                        && process.equals(process(layout.node().status()))
                ? StepState.needed("its process was found to be outdated earlier in this run")
                : StepState.done();
    }

    /**
     * The step that keeps the previous files, writes {@code files} if they have waited, restarts the member, and goes back if it does not
     * start.
     */
    public Step restart(List<? extends Step> files, RestartMember restart, WayBack.ChangedFiles paths) {
        return new SwitchMember(
                RestartMember.TITLE, layout.name(), waits() ? files : List.of(), new WayBack(restart, paths));
    }
}

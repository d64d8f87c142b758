package dev.quorate.change.kubernetes;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The API servers that use a cluster from the hosts of its members. Without any, all stages are left out. */
public final class ApiServers {
    /** The directory with the manifests of pods that are stopped. */
    public static final Path STOPPED = Path.of("/etc/kubernetes/quorate-stopped");

    /** As long as kubeadm waits for a control plane. */
    private static final Duration TO_BECOME_READY = Duration.ofMinutes(4);

    /** @param uses the names of the members that it has as endpoints */
    record Found(ControlPlane pods, NodeSpec member, ControlPlaneState state, Set<String> uses) {}

    private List<Found> found = List.of();

    /** Looks for them on the hosts that {@code cluster} has reached. Belongs in the survey of an operation. */
    public void survey(OperationContext cluster) throws InterruptedException {

        Polling polling = polling(cluster.tools().pause());
        found = ParallelWork.onHosts(cluster.reached(), layout -> find(layout, polling)).stream()
                .filter(each -> !each.uses.isEmpty())
                .toList();
    }

    /** What a command has stopped on a host, and not started again. */
    public enum StoppedPods {
        NONE,
        CONTROLLER_MANAGER,
        API_SERVER
    }

    /** Pods that use another cluster do not count. */
    public static StoppedPods stoppedOn(NodeLayout member) throws InterruptedException {
        ControlPlaneState state = stateOn(member);
        if (!state.isStopped() || uses(state, member).isEmpty()) {
            return StoppedPods.NONE;
        }
        return state.areOnlyControllersStopped() ? StoppedPods.CONTROLLER_MANAGER : StoppedPods.API_SERVER;
    }

    /** Only a machine can have a control plane. */
    private static ControlPlaneState stateOn(NodeLayout member) throws InterruptedException {
        return member.runtime().site().hasSshHosts()
                ? ControlPlane.stateOn(member.host())
                : ControlPlaneState.parse("");
    }

    private static Set<String> uses(ControlPlaneState state, NodeLayout local) {
        ClusterSpec spec = local.spec();
        return state.uses(
                spec.members(), local.member(), spec.configuration().ports().client());
    }

    private static Found find(NodeLayout layout, Polling polling) throws InterruptedException {
        NodeSpec member = layout.member();
        ControlPlane pods = new ControlPlane(member.name(), layout.host(), polling);
        ControlPlaneState state = stateOn(layout);
        return new Found(pods, member, state, uses(state, layout));
    }

    static Polling polling(Sleeper pause) {
        return new Polling(pause, TO_BECOME_READY, Duration.ofSeconds(1));
    }

    /** Those whose keys begin with {@code prefix}. Several Kubernetes clusters can share one etcd. */
    List<Found> below(String prefix) {
        return found.stream().filter(each -> each.state.prefix().equals(prefix)).toList();
    }

    /** The members on whose hosts they run. */
    public List<String> names() {
        return found.stream().map(each -> each.member.name()).toList();
    }

    /** Those of {@code addresses} under which none of them registers itself. */
    public List<String> others(List<String> addresses) {
        return addresses.stream().filter(address -> !has(address)).toList();
    }

    private boolean has(String address) {
        return found.stream()
                .anyMatch(each -> each.state.address().map(address::equals).orElse(false) || each.member.isAt(address));
    }

    /** @param replaced whether etcd has its new data already, so that API servers that run were started after that */
    public Stage stop(Polling.Condition replaced) {
        return Stage.parallel(found, each -> new StopApiServer(each.pods, replaced));
    }

    /** Starts those that were stopped, by whichever console. */
    public Stage start() {
        return Stage.parallel(found, each -> new StartApiServer(each.pods));
    }

    public Stage awaitReady() {
        return Stage.parallel(found, each -> new AwaitApiServer(each.pods));
    }

    /** Restarts one after another, each when the one before is ready. */
    public Stage restart() {
        return Stage.oneByOne(found, each -> new RestartApiServer(each.pods, () -> true));
    }

    /** Restarts those that have no other endpoint than {@code member}, and so have seen only its data. */
    public Stage restartUsersOf(String member) {
        return Stage.parallel(
                found.stream().filter(each -> each.uses.equals(Set.of(member))).toList(),
                each -> new RestartApiServer(each.pods, () -> true));
    }

    /**
     * Restarts at once those that are not ready, and those on the hosts of members that are {@code outdated}.
     *
     * @param serving the members that serve: an API server without any of them cannot become ready
     */
    Stage restartIfNeeded(List<String> serving, Predicate<String> outdated) {
        return Stage.parallel(
                found.stream()
                        .filter(each -> each.uses.stream().anyMatch(serving::contains))
                        .toList(),
                each -> new RestartApiServer(
                        each.pods,
                        () -> outdated.test(each.member.name())
                                || each.pods.problem().isPresent()));
    }
}

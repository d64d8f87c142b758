package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.PodLogLine;
import dev.quorate.adapter.remote.Services;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** How the members of a {@link MemberRuntime} are started, stopped and watched. */
public interface LifeCycle {

    Services services(Host host);

    /** What starts {@code node} again by itself, for messages: {@code the kubelet}. */
    String starter(Node node);

    MemberPrograms programs(Node node);

    /** The log of {@code member}, if the journal of its host does not have it. */
    default Optional<ServiceLog> log(ClusterSpec cluster, NodeSpec member) {
        return Optional.empty();
    }

    /** Whether {@code node} must be stopped before it is removed from the cluster, because it could add itself again. */
    default boolean stopsBeforeRemoval(Node node) {
        return false;
    }

    /** Why {@code node} could not be started again after all members have been stopped. */
    default Optional<StepState.Blocked> refusalOfOutage(Node node) throws InterruptedException {
        return Optional.empty();
    }

    /** Refuses, before {@code member} is removed, if it could not join {@code others} again. */
    default Optional<Step> checkJoin(NodeLayout member, RunningCluster others) {
        return Optional.empty();
    }

    /** How the operator can log in as root without a password, if {@code cluster} has a certificate for that. */
    default Optional<String> rootLogin(ClusterSpec cluster) throws InterruptedException {
        return Optional.empty();
    }

    /** What {@link #disable} changes, as lines of a plan. */
    default List<String> disabling(Node node) {
        return List.of();
    }

    /** Keeps {@code node} from starting at boot, where stopping it does not. */
    default void disable(Node node) throws InterruptedException {}

    /** Whether {@link #disable} has something to do. */
    default boolean startsAtBoot(Node node) throws InterruptedException {
        return false;
    }

    /** Whether what starts a member takes the drop-in of a {@code StartGuard}. */
    default boolean takesDropIns() {
        return false;
    }

    /** The script that runs before the etcd of {@code node}, if it can change the data or the membership. */
    default Optional<ImageScript> imageScript(Node node) throws InterruptedException {
        return Optional.empty();
    }

    /** What the engine or Kubernetes reports about {@code node}, which does not serve. */
    default List<HostFact> runProblems(Node node) throws InterruptedException {
        return List.of();
    }

    /** How {@code node} is started once with {@code force-new-cluster}; empty if that cannot be done on its own data. */
    default Optional<ForcedStart> forcedStart(Node node) {
        return Optional.empty();
    }

    /** What a timer on the host needs to run the programs of {@code layout}, with its own files in {@code directory}. */
    default Optional<ScriptSupport> scriptSupport(NodeLayout layout, Path directory) {
        return Optional.empty();
    }

    /** The last lines of a member's log. */
    @FunctionalInterface
    interface ServiceLog {
        List<PodLogLine> last(Host host, int lines) throws InterruptedException;
    }

    /**
     * @param files to install for the script
     * @param findPrograms lines of sh that correct the variable {@code programs}, the directory with etcdctl
     * @param enterNetwork the words before a command that is to reach the client port
     * @param startedBy the systemd unit after which the member runs
     */
    record ScriptSupport(List<RenderedFile> files, String findPrograms, String enterNetwork, String startedBy) {}
}

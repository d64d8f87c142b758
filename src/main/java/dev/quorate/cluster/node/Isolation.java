package dev.quorate.cluster.node;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What a member shares with its host: users, ports, names and directories or, as in the defaults, only some volumes. */
public interface Isolation {

    /** Whether a member has users, ports and names apart from its host, and its directories are volumes that must stay in place. */
    boolean isIsolated();

    /** Checks whether the host can run {@code node}. */
    Step checkHost(Node node, HostNeeds needs, Optional<MemberMove> move);

    /** Why the host would keep {@code node}, which is down, from starting. */
    default Optional<StepState.Blocked> refusalOfStart(Node node) throws InterruptedException {
        return Optional.empty();
    }

    /** What the script of {@code StartRequirements} can test from the host, besides the data and the certificates. */
    default List<Object> startQueries(Node node, boolean installed) {
        return List.of();
    }

    /** The directories that a plan prepares. */
    default List<NodeDirectory> directories(NodeLayout layout) {
        return List.of();
    }

    /** Whether the directory {@code path} must stay in place. */
    default boolean isVolume(Node node, Path path) throws InterruptedException {
        return true;
    }

    /** The user who must be able to enter the directories of {@code node} on its host; empty text if there is none. */
    default String userOnHost(Node node) {
        return "";
    }

    /** Where this machine reaches {@code member}. */
    Endpoint endpoint(ClusterSpec cluster, NodeSpec member);

    /** Where this machine reaches the members of {@code serving}, a part of {@code cluster}, given the {@code known} endpoints. */
    List<Endpoint> endpoints(ClusterSpec cluster, ClusterSpec serving, List<Endpoint> known);

    /** The settings of {@code member}, if their ports have the same numbers at its address. */
    default Optional<NodeSettings> settingsAtAddress(ClusterSpec cluster, NodeSpec member) {
        return Optional.of(new MemberSettings(cluster).of(member, MemberSettings.State.EXISTING));
    }

    /** The settings of {@code member}, if its process sees the addresses and paths that the cluster file has. */
    default Optional<NodeSettings> settingsOfProcess(ClusterSpec cluster, NodeSpec member) {
        return Optional.empty();
    }

    /** The addresses of its host that must be free for {@code node}, which is down and is to listen at {@code urls}. */
    default List<URI> portsOnHost(Node node, List<URI> urls) throws InterruptedException {
        return List.of();
    }

    /** Those of {@code files}, paths in the settings of {@code node}, that commands on its host see as etcd does. */
    default List<Path> filesOnHost(Node node, List<Path> files) throws InterruptedException {
        return List.of();
    }

    /** The process whose network a command on the host must enter to reach the client port; empty text if there is no need. */
    default String networkProcess(NodeLayout layout) throws InterruptedException {
        return "";
    }
}

package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Where the members of a {@link MemberRuntime} are, and what their hosts offer. The defaults are for hosts that are no machines. */
public interface MemberSite {

    /**
     * Where the commands and files of {@code member} are.
     *
     * @param directory on this machine, for the members of this cluster
     */
    Host host(ClusterSpec cluster, NodeSpec member, Path directory, Sleeper pause, Supplier<Host> bySsh);

    /** Whether each member is on a machine that Quorate logs in to by SSH, with systemd, accounts and a network of its own. */
    default boolean hasSshHosts() {
        return false;
    }

    /** Whether a host exists only while Quorate needs it, so that looking at the files of a member starts something. */
    default boolean createsHosts() {
        return false;
    }

    /** Refuses if commands on a member's host cannot observe its running process and its disk. */
    default void requireObservableHost() {}

    /** Whether members are processes of this machine, with their files in the cluster's directory. */
    default boolean isLocal() {
        return false;
    }

    /** The flags with which {@code cluster adopt} finds the members of {@code cluster}, each with a space before it. */
    default String adoptionFlags(ClusterSpec cluster) {
        return " --hosts " + MemberOwner.of(cluster).machine();
    }

    /** The sentence before each plan that says where the members of {@code cluster} are, if their addresses do not. */
    default Optional<String> location(ClusterSpec cluster) {
        return Optional.empty();
    }

    /** How to keep a data directory that the cluster file does not name, if {@code edit} would name it there; as an imperative. */
    default String toKeepDataDirectory(String edit) {
        return edit;
    }

    /** What to do about a member that was renamed by hand; {@code edit} if the cluster file can follow. */
    default String toKeepName(String edit) {
        return edit;
    }

    /** How long it may take until the host of a member runs its first command. */
    default Duration connectTimeout() {
        return MemberRuntime.SSH_TIMEOUT;
    }

    /** The directory that stands for {@code /} in the paths of the locks and records that Quorate keeps on {@code host}. */
    default Path recordRoot(Host host) {
        return host.root();
    }

    /** Like {@link #recordRoot}, for the lock that keeps other consoles out; empty if the lock of the cluster's directory does that. */
    default Optional<Path> lockRoot(Host host) {
        return Optional.of(recordRoot(host));
    }

    /** Empty if files belong to the user who runs the commands, which is that of etcd. */
    default Optional<FileAccess.Owner> fileOwner(FileAccess.Owner ownership) {
        return Optional.empty();
    }

    default HostNeeds needs(NodeLayout layout) {
        return new MemberNeeds(layout).ofDirectory();
    }

    default Optional<Step> checkClocks(String cluster, List<Host> hosts, Clock clock) {
        return Optional.empty();
    }

    /** Warns of other programs on the host of {@code node} that use the cluster at {@code port}. */
    default Optional<Step> findClients(Node node, int port, boolean restartsApiServer) {
        return Optional.empty();
    }

    /** Those of the members that are {@code down} about which their runtime can be asked, if only the hosts of {@code answering} answer. */
    default List<NodeLayout> reportedOn(List<NodeLayout> down, List<NodeLayout> answering) {
        return down;
    }

    /** Those of {@code members} whose hosts can test the network between them. */
    default List<NodeLayout> probingPeers(List<NodeLayout> members) {
        return List.of();
    }

    /** Tells the operator of a drill which hosts can take the members that are {@code lost}. */
    default String spareHosts(ClusterSpec cluster, List<String> lost) {
        return "the repair requires a spare host for each of these members: " + String.join(", ", lost);
    }
}

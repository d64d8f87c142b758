package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Compares the data of a stopped member with its running cluster. If it has a higher revision, the others have lost their data and
 * started empty, and their leader could overwrite the only copy. A comparison that cannot be made refuses the start.
 *
 * @param deadline for the members to answer
 * @param unchecked is told of a silent minority. That cannot be a refusal: members that wait for the vote of this one are silent too.
 */
record StoppedData(Node node, RunningCluster cluster, Duration deadline, Consumer<String> unchecked) {
    private static final Duration TO_ACCEPT = Duration.ofSeconds(2);

    /** Empty if the member may start. */
    Optional<StepState.Blocked> refusal() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            List<Endpoint> listening = listening(client);
            if (isLeftBehind(client, listening)) {
                return Optional.of(leftBehind());
            }
            // Members that wait for the vote of this one accept connections and do not answer.
            if (!isMajority(listening.size(), client)) {
                return Optional.empty();
            }
            return switch (ClusterProbe.probe(client, deadline)) {
                case ClusterState state -> isLedWithoutIt(state) ? refusalOfData(client, state) : Optional.empty();
                case ProbeResult.Nothing nothing -> refusalOfUnanswered(client, nothing);
            };
        }
    }

    /** The other comparisons need its data, so this one comes first. */
    Optional<StepState.Blocked> refusalOfUnreadable() throws InterruptedException {
        try {
            dataOf(node);
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(unreadable(node, cluster.name(), e));
        }
    }

    static StepState.Blocked unreadable(Node node, String cluster, OperatorException cause) {
        return new StepState.Blocked(
                "the data of %s cannot be checked, so it is not safe to start the member: %s"
                        .formatted(node.name(), cause.failure().what()),
                Hint.fix("make the member's files readable on its host")
                        .plus("; ", "if they are lost, rename " + node.data())
                        .plus(", then ", Hint.diagnose("run 'recover %s'".formatted(cluster))));
    }

    /** Empty if it has none, or if a preview spares its volume. */
    private static Optional<DataDirectory> dataOf(Node member) throws InterruptedException {
        return OnDemandHost.unlessSpared(member::readData);
    }

    /** Members that run, but refuse this machine, are compared by their files. */
    private Optional<StepState.Blocked> refusalOfUnanswered(EtcdClient client, ProbeResult.Nothing nothing)
            throws InterruptedException {
        if (isMajority(EndpointQuery.slowButListening(client, nothing.replies()).size(), client)) {
            return Optional.of(undecided());
        }
        List<Failure> refusals = nothing.failedHandshakes(client);
        Optional<DataDirectory> own = isMajority(refusals.size(), client) ? dataOf(node) : Optional.empty();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        List<Node> peers = own.get().database().stream()
                .flatMap(database -> database.cluster().members().stream())
                .flatMap(member -> cluster.nodes().apply(member.name()).stream())
                .filter(peer -> !peer.name().equals(node.name()))
                .toList();
        List<Optional<DataDirectory>> read = readable(peers);
        if (peers.size() - read.size() > own.get().voters() / 2) {
            return Optional.of(new StepState.Blocked(
                    "the data of %s cannot be compared with that of the running majority, whose files cannot be read: %s"
                            .formatted(node.name(), refusals.getFirst().what()),
                    Hint.fix("fix the connection to the other members or to their hosts")
                            .thenRepeat()));
        }
        return refusalAmong(own.get(), read);
    }

    /**
     * Compares it with the files of {@code peers}, which need not run. Empty if the member may start. A peer that cannot be read is
     * skipped: its host may be gone, and Quorate does not start it either.
     */
    Optional<StepState.Blocked> refusalAmong(List<Node> peers) throws InterruptedException {
        Optional<DataDirectory> own = peers.isEmpty() ? Optional.empty() : dataOf(node);
        return own.isEmpty() ? Optional.empty() : refusalAmong(own.get(), readable(peers));
    }

    private Optional<StepState.Blocked> refusalAmong(DataDirectory own, List<Optional<DataDirectory>> others) {
        return own.isAheadOfMajority(others.stream().flatMap(Optional::stream).toList())
                ? Optional.of(ahead())
                : Optional.empty();
    }

    /** One for each of {@code members} that can be read. */
    private static List<Optional<DataDirectory>> readable(List<Node> members) throws InterruptedException {
        List<Optional<DataDirectory>> found = new ArrayList<>();
        for (Node member : members) {
            try {
                found.add(dataOf(member));
            } catch (OperatorException e) {
                Tolerated.failure("read the data of " + member.name(), e);
            }
        }
        return found;
    }

    private static List<Endpoint> listening(EtcdClient client) throws InterruptedException {
        Map<Endpoint, Boolean> open = EndpointQuery.values(client.endpoints(), TO_ACCEPT, client::listens);
        return client.endpoints().stream()
                .filter(endpoint -> open.getOrDefault(endpoint, false))
                .toList();
    }

    private boolean isLeftBehind(EtcdClient client, List<Endpoint> listening) throws InterruptedException {
        Duration brief = Collections.min(List.of(deadline, TO_ACCEPT)).plus(client.distanceAllowance());
        List<RecoveredCluster> answers = RecoveredCluster.at(client, listening, brief);
        if (answers.size() < listening.size() && answers.stream().noneMatch(RecoveredCluster::hasLeader)) {
            unchecked.accept(
                    "not checked whether the cluster was recovered without %s: a running member did not report its state"
                            .formatted(node.name()));
        }
        List<RecoveredCluster> others =
                answers.stream().filter(other -> other.servesWithout(node)).toList();
        return !others.isEmpty()
                && dataOf(node)
                        .filter(data -> others.stream().anyMatch(other -> other.hasReplaced(data)))
                        .isPresent();
    }

    private StepState.Blocked leftBehind() {
        return new StepState.Blocked(
                "the cluster has continued without %s, which must not start with its old data".formatted(node.name()),
                Hint.diagnose("run 'recover' to see how to add the member again"));
    }

    private static boolean isMajority(long members, EtcdClient client) {
        return members >= Quorum.majorityOf(client.endpoints().size());
    }

    private boolean isLedWithoutIt(ClusterState state) {
        return state.quorum()
                && state.leader().filter(MemberState::healthy).isPresent()
                && state.members().stream()
                        .anyMatch(member ->
                                node.isCalled(member.name()) && member.status().isEmpty());
    }

    private Optional<StepState.Blocked> refusalOfData(EtcdClient client, ClusterState state)
            throws InterruptedException {
        ResponseHeader leader =
                state.leader().flatMap(MemberState::status).orElseThrow().header();
        return dataOf(node)
                .filter(found -> found.clusterId() == leader.clusterId())
                .flatMap(found -> found.revision() > OwnWrites.revisionOfMajority(found, leader, client)
                        ? Optional.of(ahead())
                        : copied(found, state));
    }

    private Optional<StepState.Blocked> copied(DataDirectory data, ClusterState state) {
        return state.members().stream()
                .filter(other -> other.member().id() == data.memberId() && other.healthy())
                .map(other ->
                        new JoiningMember(node).intendedName(other.member()).orElse(other.name()))
                .filter(original -> !node.isCalled(original))
                .findFirst()
                .map(this::copyOf);
    }

    /**
     * Refuses a copy of the data of another member, which need not run. Two processes with one member ID would acknowledge writes for
     * each other. Only data with the peer URL of another member is compared.
     */
    Optional<StepState.Blocked> refusalOfCopy() throws InterruptedException {
        Optional<DataDirectory> own = dataOf(node);
        Optional<String> other = own.flatMap(DataDirectory::ownEntry)
                .flatMap(new JoiningMember(node)::intendedName)
                .filter(name -> !node.isCalled(name));
        return other.isEmpty() ? Optional.empty() : refusalOfCopy(own.orElseThrow(), other.get());
    }

    private Optional<StepState.Blocked> refusalOfCopy(DataDirectory own, String other) throws InterruptedException {
        try {
            Optional<Node> found = cluster.nodes().apply(other);
            Optional<DataDirectory> theirs = found.isPresent() ? dataOf(found.get()) : Optional.empty();
            return theirs.filter(data -> data.startable() && data.memberId() == own.memberId())
                    .map(_ -> copyOf(other));
        } catch (OperatorException e) {
            return Optional.of(new StepState.Blocked(
                    "the data of %s has the peer URL of %s, and may be a copy of that member's data, which cannot be read: %s"
                            .formatted(node.name(), other, e.failure().what()),
                    ("make the host of %2$s and its data readable. If they are lost, run 'recover member %1$s %3$s' while the"
                                    + " others have a quorum, and otherwise 'recover force-new-cluster %3$s --from %1$s --without %2$s'")
                            .formatted(node.name(), other, cluster.name())));
        }
    }

    private StepState.Blocked copyOf(String original) {
        return new StepState.Blocked(
                "%s has the data and the member ID of %s".formatted(node.name(), original),
                Hint.diagnose("run 'recover' to see how to rebuild the member"));
    }

    private StepState.Blocked ahead() {
        return new StepState.Blocked(
                node.name() + " has writes that the cluster does not have, and could lose them if it is started",
                ("to keep these writes, run 'recover force-new-cluster %1$s --from %2$s'; to discard them,"
                                + " run 'recover member %2$s %1$s --discard-writes'")
                        .formatted(cluster.name(), node.name()));
    }

    private StepState.Blocked undecided() {
        return new StepState.Blocked(
                "a majority of the members is running but not responding, so their data cannot be compared"
                        + " with the data of " + node.name(),
                "try again when the members respond, or stop them and run 'cluster up' to start all"
                        + " members together");
    }
}

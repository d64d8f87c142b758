package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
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
 * started empty, and their leader could overwrite the only copy.
 *
 * @param deadline for the members to answer
 * @param unchecked is told of a comparison that could not be made, which does not keep the member down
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
                case ProbeResult.Nothing nothing ->
                    isMajority(
                                    EndpointQuery.slowButListening(client, nothing.replies())
                                            .size(),
                                    client)
                            ? Optional.of(undecided())
                            : Optional.empty();
            };
        }
    }

    /** Like {@link LogGuard#refusalIfShort}, but a log that cannot be read does not keep the member down. */
    Optional<StepState.Blocked> refusalOfShortLog() throws InterruptedException {
        try {
            return new LogGuard(node).refusalIfShort();
        } catch (OperatorException e) {
            if (!e.failure().refusal().sparesVolume()) {
                unchecked.accept("not checked whether the write-ahead log of %s is complete: %s"
                        .formatted(node.name(), e.failure().what()));
            }
            return Optional.empty();
        }
    }

    /** Compares it with the files of {@code peers}, which need not run. Empty if the member may start. */
    Optional<StepState.Blocked> refusalAmong(List<Node> peers) throws InterruptedException {
        Optional<DataDirectory> own = peers.isEmpty() ? Optional.empty() : readable(node);
        if (own.isEmpty()) {
            return Optional.empty();
        }
        List<DataDirectory> others = new ArrayList<>();
        for (Node peer : peers) {
            readable(peer).ifPresent(others::add);
        }
        return own.get().isAheadOfMajority(others) ? Optional.of(ahead()) : Optional.empty();
    }

    /** Data that cannot be read must not keep a member down. */
    private static Optional<DataDirectory> readable(Node member) throws InterruptedException {
        try {
            return member.readData();
        } catch (OperatorException _) {
            return Optional.empty();
        }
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
            notChecked("a running member did not report its state");
        }
        List<RecoveredCluster> others =
                answers.stream().filter(other -> other.servesWithout(node)).toList();
        try {
            return !others.isEmpty()
                    && node.readData()
                            .filter(data -> others.stream().anyMatch(other -> other.hasReplaced(data)))
                            .isPresent();
        } catch (OperatorException e) {
            notChecked(e.failure().what());
            return false;
        }
    }

    private void notChecked(String why) {
        unchecked.accept("not checked whether the cluster was recovered without %s: %s".formatted(node.name(), why));
    }

    private StepState.Blocked leftBehind() {
        return new StepState.Blocked(
                "the cluster has continued without %s, which could form a second cluster with its old data"
                        .formatted(node.name()),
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

    /** Empty if either side cannot be read: that must not keep a member down. */
    private Optional<StepState.Blocked> refusalOfData(EtcdClient client, ClusterState state)
            throws InterruptedException {
        try {
            Optional<DataDirectory> data = node.readData();
            ResponseHeader now = client.keys().range(RangeRequest.HEALTH).header();
            return data.filter(found -> found.clusterId() == now.clusterId())
                    .flatMap(found -> found.revision() > now.revision() ? Optional.of(ahead()) : copied(found, state));
        } catch (OperatorException _) {
            return Optional.empty();
        }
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
        Optional<DataDirectory> own = readable(node);
        Optional<String> other = own.flatMap(DataDirectory::ownEntry)
                .flatMap(new JoiningMember(node)::intendedName)
                .filter(name -> !node.isCalled(name));
        return other.isEmpty() ? Optional.empty() : refusalOfCopy(own.orElseThrow(), other.get());
    }

    private Optional<StepState.Blocked> refusalOfCopy(DataDirectory own, String other) throws InterruptedException {
        try {
            Optional<Node> found = cluster.nodes().apply(other);
            Optional<DataDirectory> theirs = found.isPresent() ? found.get().readData() : Optional.empty();
            return theirs.filter(data -> data.startable() && data.memberId() == own.memberId())
                    .map(_ -> copyOf(other));
        } catch (OperatorException e) {
            unchecked.accept("not checked whether %s has a copy of the data of %s: %s"
                    .formatted(node.name(), other, e.failure().what()));
            return Optional.empty();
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

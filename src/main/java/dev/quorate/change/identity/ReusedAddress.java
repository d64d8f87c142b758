package dev.quorate.change.identity;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognises a member's address that has been given to a member of another cluster. A cluster of one does not count: that is also what a
 * package or a wrong restore leaves on the right machine.
 */
public final class ReusedAddress {

    private final Node node;
    private final Optional<ClusterRecord> record;
    private final List<Node> others;
    private @Nullable StepState found;

    /**
     * @param record of our cluster; without it, nothing is concluded
     * @param others our other members
     */
    ReusedAddress(Node node, Optional<ClusterRecord> record, List<Node> others) {
        this.node = node;
        this.record = record;
        this.others = others;
    }

    /** Nothing is concluded about a host that the member is only about to get. The check for leftovers protects its data. */
    public static ReusedAddress of(OperationContext cluster, NodeLayout layout) {
        boolean hadMember = layout.runtime().site().hasSshHosts()
                && cluster.cluster()
                        .applied()
                        .of(layout.name())
                        .flatMap(file -> file.spec().member(layout.name()))
                        .filter(member ->
                                member.address().equals(layout.member().address()))
                        .isPresent();
        return new ReusedAddress(
                layout.node(),
                hadMember ? RecordCopies.in(cluster.clusterDirectory()) : Optional.empty(),
                OperationContext.nodes(cluster.all().stream()
                        .filter(other -> !other.name().equals(layout.name()))
                        .toList()));
    }

    /** Why the machine must be left alone; empty if it is known not to belong to another cluster. */
    public Optional<String> doubt() throws InterruptedException {
        return state() instanceof StepState.Blocked blocked ? Optional.of(blocked.reason()) : Optional.empty();
    }

    /** Blocked if the address was reused, or if that is unknown. The steps of one plan share the answer. */
    synchronized StepState state() throws InterruptedException {
        if (found == null) {
            found = inspect();
        }
        return found;
    }

    /** The data is read only if the host lacks the record of our cluster. */
    private StepState inspect() throws InterruptedException {
        try {
            if (record.isEmpty()
                    || RecordCopies.on(node)
                            .filter(copy -> isOurs(copy.clusterId()))
                            .isPresent()) {
                return StepState.done();
            }
            return node.readData().map(this::judge).orElse(StepState.done());
        } catch (OperatorException e) {
            return unchecked(e.failure().what());
        }
    }

    /** Data that has lost its cluster ID as well as its database is of no use to any cluster. */
    private StepState judge(DataDirectory data) {
        if (data.database().isEmpty() && data.clusterId() != 0 && !isOurs(data.clusterId())) {
            return unchecked("it has another cluster ID, and the member list in its database cannot be read");
        }
        return isShownBy(data)
                ? refusal("has a member of another cluster in " + node.dataDirectory())
                : StepState.done();
    }

    private StepState unchecked(String why) {
        return refusal("may have a member of another cluster in %s: %s".formatted(node.dataDirectory(), why));
    }

    boolean isShownBy(DataDirectory data) {
        List<Member> listed =
                data.database().map(found -> found.cluster().members()).orElse(List.of());
        return !isOurs(data.clusterId())
                && listed.size() > 1
                && data.ownEntry()
                        .filter(own -> HostIdentity.isAt(own.peerUrls(), node))
                        .isPresent()
                && listed.stream().noneMatch(this::isOurOtherMember);
    }

    private boolean isOurOtherMember(Member member) {
        return others.stream().anyMatch(other -> HostIdentity.isAt(member.peerUrls(), other));
    }

    private boolean isOurs(long clusterId) {
        return record.filter(
                        own -> own.clusterId() == clusterId || own.retired().contains(clusterId))
                .isPresent();
    }

    private StepState refusal(String finding) {
        return StepState.blocked(
                "the machine at the address of %s %s".formatted(node.name(), finding),
                "if the address was given away, run 'member replace %s --host ADDRESS'. If it is the right machine, stop etcd there and rename that directory"
                        .formatted(node.name()));
    }
}

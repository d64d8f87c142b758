package dev.quorate.change.identity;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.x509.HostRules;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.HostAddresses;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.start.Listeners;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses if SSH leads to another machine than that of the member; see {@link HostIdentity}. */
public final class CheckHostIdentity implements CheckStep {

    private final NodeLayout layout;

    /** Empty if only the addresses are compared. */
    private final Optional<Probe> cluster;

    private final Optional<ReusedAddress> reuse;

    /** Why the data on the machine could not be read. */
    private volatile @Nullable String unread;

    /** Asks the cluster, without the machine in question. */
    @FunctionalInterface
    interface Probe {
        List<Member> responding() throws InterruptedException;
    }

    CheckHostIdentity(NodeLayout layout, Optional<Probe> cluster, Optional<ReusedAddress> reuse) {
        this.reuse = reuse;
        this.layout = layout;
        this.cluster = cluster;
    }

    /** The quick check, for any work on the host of an existing member. */
    public static Optional<Step> byAddresses(NodeLayout layout) {
        return layout.joined() && mayLeadElsewhere(layout)
                ? Optional.of(new CheckHostIdentity(layout, Optional.empty(), Optional.empty()))
                : Optional.empty();
    }

    /** The whole check, ahead of the {@link IdentityGate}: in the preview, and before {@code members} are stopped. */
    public static Stage of(OperationContext cluster, List<NodeLayout> members) {
        return Stage.parallel(
                members.stream()
                        .filter(layout -> layout.runtime().site().hasSshHosts())
                        .toList(),
                layout -> of(cluster, layout));
    }

    /** Even the member's own address can be redirected by the SSH configuration, or be reused. */
    static Step of(OperationContext cluster, NodeLayout layout) {
        return check(cluster, layout, ReusedAddress.of(cluster, layout));
    }

    /** For a plan that also asks {@code reuse} itself. */
    public static Stage of(OperationContext cluster, NodeLayout layout, ReusedAddress reuse) {
        return layout.runtime().site().hasSshHosts()
                ? Stage.parallel(List.of(layout), member -> check(cluster, member, reuse))
                : Stage.NONE;
    }

    private static Step check(OperationContext cluster, NodeLayout layout, ReusedAddress reuse) {
        return new CheckHostIdentity(
                withHistory(layout, cluster),
                mayLeadElsewhere(layout) ? Optional.of(() -> responding(cluster)) : Optional.empty(),
                Optional.of(reuse));
    }

    NodeSpec member() {
        return layout.member();
    }

    private static boolean mayLeadElsewhere(NodeLayout layout) {
        NodeSpec member = layout.member();
        boolean byAddress = member.sshHost().equals(member.address()) && HostRules.isAddress(member.address());
        return layout.runtime().site().hasSshHosts() && !byAddress;
    }

    private static NodeLayout withHistory(NodeLayout layout, OperationContext cluster) {
        return layout.after(cluster.all().stream()
                .filter(known -> known.member().equals(layout.member()))
                .findFirst()
                .flatMap(NodeLayout::former));
    }

    private static List<Member> responding(OperationContext cluster) throws InterruptedException {
        try {
            return cluster.etcd().tryProbe().stream()
                    .flatMap(state -> state.members().stream())
                    .filter(member -> member.status().isPresent())
                    .map(MemberState::member)
                    .toList();
        } catch (OperatorException e) {
            Tolerated.failure("ask which members respond", e);
            return List.of();
        }
    }

    @Override
    public StepLabel label() {
        return new StepLabel("identify host", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (var addresses = layout.host().ask(() -> HostAddresses.of(layout.host()))) {
            StepState ofAddress = reuse.isPresent() ? reuse.get().state() : StepState.done();
            return ofAddress instanceof StepState.Done
                    ? judge(new HostIdentity(layout, addresses.get(), this::writer))
                    : ofAddress;
        }
    }

    StepState judge(HostIdentity identity) throws InterruptedException {
        if (identity.isProven()) {
            return StepState.done("has the member's address");
        }
        Optional<String> addresses = identity.contradictionOfAddresses();
        if (addresses.isPresent()) {
            return refusal(addresses.get(), "correct the member's address");
        }
        Optional<String> data = cluster.isPresent() ? identity.contradictionOfData() : Optional.empty();
        if (data.isPresent()) {
            return refusal(
                    data.get(), "stop etcd there and rename " + layout.node().dataDirectory());
        }
        if (cluster.isPresent() && unread != null) {
            return StepState.blocked(
                    "it is not known whether the SSH host \"%s\" is the host of %s, because the data there cannot be read: %s"
                            .formatted(member().sshHost(), layout.name(), unread),
                    "check the setting \"host\" of %s in the cluster file. If it is the right machine, make %s readable, or rename it"
                            .formatted(layout.name(), layout.node().data()));
        }
        if (cluster.isPresent() && runsElsewhere(cluster.get())) {
            return refusal("does not run etcd, although the member responds", "run the member as its service");
        }
        return StepState.done("no sign of another machine");
    }

    private Optional<Member> writer() throws InterruptedException {
        try {
            unread = null;
            return layout.node().readIdentity().flatMap(StoredIdentity::ownEntry);
        } catch (OperatorException e) {
            unread = e.failure().what();
            return Optional.empty();
        }
    }

    /** The machine is asked twice, because the member may have started meanwhile. */
    private boolean runsElsewhere(Probe probe) throws InterruptedException {
        var member = new JoiningMember(layout.node());
        if (runsHere()
                || member.among(probe.responding()).filter(member::isWhere).isEmpty()) {
            return false;
        }
        try (var _ = ReadScope.unremembered()) {
            return !runsHere();
        }
    }

    private boolean runsHere() throws InterruptedException {
        Node node = layout.node();
        return node.status().alive() || node.listenAddresses().stream().anyMatch(Listeners.of(node.host())::taken);
    }

    private StepState refusal(String contradiction, String otherwise) {
        NodeSpec member = layout.member();
        return StepState.blocked(
                "the SSH host \"%s\" is not the host of %s (%s): that machine %s"
                        .formatted(member.sshHost(), member.name(), member.address(), contradiction),
                "correct the setting \"host\" of %s in the cluster file, or the entry for \"%s\" in your SSH configuration. If it is the right machine, %s"
                        .formatted(member.name(), member.sshHost(), otherwise));
    }
}

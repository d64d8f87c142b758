package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.MemberSettings.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts of the old cluster that take no part in a recovery: those of excluded members, and those that members move away from.
 *
 * @param without names of the excluded members
 */
record ExcludedHosts(OperationContext context, Set<String> without) {

    /** Present if these hosts are enough for a quorum of their own. */
    Optional<String> splitWarning() throws InterruptedException {
        List<String> names = new ArrayList<>();
        for (NodeLayout member : withDropped()) {
            // A member that has data at its new address is still on its old host.
            if (context.reached().stream().noneMatch(member::equals)
                    || !member.host().files().exists(member.node().data())) {
                names.add(member.name());
            }
        }
        return Optional.of(("if the hosts of %s come back, they can form the old cluster again and accept writes; keep"
                                + " them powered off. 'recover %s' says how to reconnect them safely")
                        .formatted(String.join(", ", names), context.name()))
                .filter(_ -> names.size() >= quorum());
    }

    /** Checks that members do not still serve on these hosts. Without a client certificate, all would seem down. */
    Stage check() {
        context.requireClientCertificate();
        List<NodeLayout> excluded = withDropped();
        Set<String> names = excluded.stream().map(NodeLayout::name).collect(Collectors.toSet());
        return Stage.of(new CheckExcludedMembers(atOldHosts(excluded), names, quorum()))
                .onlyIf(!excluded.isEmpty());
    }

    private int quorum() {
        return Quorum.majorityOf(dropped()
                .findAny()
                .map(NodeLayout::spec)
                .orElse(context.spec())
                .members()
                .size());
    }

    private List<NodeLayout> withDropped() {
        return Stream.concat(layouts().stream(), dropped()).toList();
    }

    /** The members that were deleted from the cluster file, but never removed from the cluster. */
    private Stream<NodeLayout> dropped() {
        JoinedMembers joined = JoinedMembers.of(context.clusterDirectory());
        return context.cluster().lastComplete().stream()
                .flatMap(applied -> applied.members().stream()
                        .filter(old -> joined.has(old.name())
                                && context.all().stream()
                                        .noneMatch(now -> now.node().isCalled(old.name())))
                        .map(old -> new NodeLayout(applied, old, context.hosts().apply(old), State.NEW, true)));
    }

    private List<NodeLayout> layouts() {
        return context.all().stream()
                .filter(layout -> without.contains(layout.name()) || hasOtherHost(layout))
                .toList();
    }

    /** The members of the old cluster whose hosts take no part. */
    List<ExcludedMember> members() {
        return withDropped().stream()
                .flatMap(layout -> atOldHosts(List.of(layout)).settings().endpoints().stream()
                        .limit(1)
                        .map(endpoint -> ExcludedMember.of(
                                layout.name(),
                                hasOtherHost(layout)
                                        ? formerAddress(layout)
                                        : layout.member().address(),
                                endpoint)))
                .toList();
    }

    private String formerAddress(NodeLayout layout) {
        return context.cluster()
                .lastComplete()
                .flatMap(applied -> applied.member(layout.node().formerName()))
                .orElse(layout.member())
                .address();
    }

    /** Not at the new hosts, where the members of an interrupted recovery may serve. */
    private RunningCluster atOldHosts(List<NodeLayout> members) {
        List<Endpoint> endpoints = members.stream()
                .flatMap(member -> hasOtherHost(member)
                        ? member.move().orElseThrow().formerClientUrls().stream()
                                .map(Endpoint::new)
                        : context.settings(List.of(member)).endpoints().stream()
                                .filter(endpoint -> member.member().isAt(endpoint.host())))
                .toList();
        RunningCluster all = context.etcd(members);
        return new RunningCluster(all.name(), all.clients(), all.settings().withEndpoints(endpoints), all.polling());
    }

    private static boolean hasOtherHost(NodeLayout member) {
        return member.move().filter(move -> !move.formerHosts().isEmpty()).isPresent();
    }
}

package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.feature.SharedServices;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;

/** After {@code member remove}, a cluster file still lists the member, and every check reports it as missing. */
record RemovedMember(SharedServices shared) {

    /** What to do about the cluster file; empty if there is none, or if all of its members are {@code left}. */
    Optional<String> advice(List<Member> left) {
        if (shared.sessions()
                .current()
                .cluster()
                .filter(shared.clusterChoice().files()::has)
                .isEmpty()) {
            return Optional.empty();
        }
        try {
            ClusterSpec cluster = shared.clusterChoice().current().spec();
            return cluster.members().stream()
                    .filter(listed -> left.stream().noneMatch(member -> is(listed, member)))
                    .map(listed -> advice(cluster, listed.name()))
                    .reduce((first, next) -> first + "\n" + next);
        } catch (OperatorException _) {
            return Optional.empty(); // the member has been removed, and other commands report the errors of the file
        }
    }

    private static boolean is(NodeSpec listed, Member member) {
        return member.name().equals(listed.name())
                || member.peerHosts().stream().anyMatch(listed::isAt);
    }

    private static String advice(ClusterSpec cluster, String member) {
        String removal = MemberOwner.of(cluster).refusal("cluster shrink").isEmpty()
                ? "run 'cluster shrink %s %s'".formatted(member, cluster.name())
                : MemberOwner.procedure(OwnerTask.REMOVE, cluster);
        return "%1$s is still in the cluster file. To remove it permanently, %3$s. To let it join again, run 'recover member %1$s %2$s'."
                .formatted(member, cluster.name(), removal);
    }
}

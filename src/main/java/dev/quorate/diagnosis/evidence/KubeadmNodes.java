package dev.quorate.diagnosis.evidence;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import java.util.List;
import java.util.Optional;

/** Finds the control-plane nodes that {@code kubeadm join} has to replace, or has replaced. */
public record KubeadmNodes(ClusterEvidence evidence) {

    /** Whether {@code member} is on a reinstalled node, and the others have a quorum. */
    public boolean joinsNow(MemberEvidence member) {
        return evidence.site().kubernetes().pods().isPresent() && isBlank(member) && evidence.quorum();
    }

    /** Whether {@code member} is on a reinstalled node that cannot join until the others have recovered their quorum. */
    public boolean joinsLater(MemberEvidence member) {
        return isBlank(member)
                && !evidence.votesAtBest().present()
                && evidence.survivor().isPresent();
    }

    private static boolean isBlank(MemberEvidence member) {
        return member.management().lacksManifest() && member.data().isEmpty();
    }

    /** The members that serve, but whose name or address is not in the cluster file. */
    public List<String> joined() {
        Optional<ClusterSpec> cluster = evidence.site().kubernetes().pods();
        if (cluster.isEmpty() || evidence.subject().unknown().isPresent()) {
            return List.of();
        }
        return evidence.members(MemberCondition.SERVES::equals).stream()
                .filter(member -> member.host().isEmpty() && !isInFile(cluster.get(), member))
                .map(MemberEvidence::name)
                .toList();
    }

    private static boolean isInFile(ClusterSpec cluster, MemberEvidence member) {
        List<String> urls = member.state().orElseThrow().member().clientUrls();
        return cluster.member(member.name())
                .map(new MemberUrls(cluster)::advertiseClients)
                .filter(urls::contains)
                .isPresent();
    }

    public boolean isReinstalled(MemberEvidence member) {
        return joinsNow(member) || joinsLater(member);
    }
}

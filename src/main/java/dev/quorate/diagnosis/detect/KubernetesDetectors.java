package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.remote.ExpiredKubelet;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.ExpiredCertificate;
import dev.quorate.diagnosis.evidence.KubeadmNodes;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.RancherAdvice;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Detectors for what keeps Kubernetes down although etcd may be healthy, and for hosts on which another system has to act. */
final class KubernetesDetectors {
    private KubernetesDetectors() {}

    static Optional<Problem> certificatesExpired(ClusterEvidence evidence) {
        return Problem.ifAny(
                ClusterCondition.CERTIFICATES_EXPIRED,
                ExpiredCertificate.causes(evidence.site().kubernetes().expired()),
                Repair.of(Action.RENEW_WITH_KUBEADM, List.of()));
    }

    /** Every repair that starts a pod needs the kubelet. Its certificate can wait until after the repair only while it still runs. */
    static Optional<Problem> kubeletsExpired(ClusterEvidence evidence, boolean running) {
        Map<String, ExpiredKubelet> kubelets = evidence.site().kubernetes().kubelets();
        List<Cause> causes = new ArrayList<>();
        Map<String, String> remedies = new LinkedHashMap<>();
        kubelets.forEach((name, kubelet) -> {
            causes.add(Cause.fact(Cause.Kind.CERTIFICATE_EXPIRED, name, kubelet.problem()));
            remedies.put(name, kubelet.remedy());
        });
        if (running != kubelets.values().stream().allMatch(ExpiredKubelet::running)) {
            return Optional.empty();
        }
        return Problem.ifAny(
                ClusterCondition.CERTIFICATES_EXPIRED, causes, Repair.each(Action.RENEW_KUBELET_CERTIFICATE, remedies));
    }

    static Optional<Problem> apiServersStopped(ClusterEvidence evidence) {
        List<String> stopped = evidence.site().kubernetes().stopped();
        String text = "a recovery has stopped its API server, and moved its manifest to " + ApiServers.STOPPED;
        List<String> controllers = evidence.site().kubernetes().stoppedControllers();
        List<Cause> causes = new ArrayList<>(facts(Cause.Kind.API_SERVER_STOPPED, stopped, text));
        causes.addAll(facts(
                Cause.Kind.API_SERVER_STOPPED,
                controllers,
                "a restore has stopped kube-controller-manager, and moved its manifest to " + ApiServers.STOPPED));
        return Problem.ifAny(
                ClusterCondition.RECOVERING,
                causes,
                Repair.of(
                        Action.START_API_SERVERS,
                        Stream.concat(stopped.stream(), controllers.stream()).toList()));
    }

    /** No plan works on such a host. A reinstalled node has a repair of its own. */
    static Optional<Problem> ownerMustAct(ClusterEvidence evidence) {
        List<MemberEvidence> blocked = evidence.members().stream()
                .filter(member ->
                        member.management().obstacle().isPresent() && !new KubeadmNodes(evidence).isReinstalled(member))
                .toList();
        List<Cause> causes = blocked.stream()
                .map(member -> Cause.fact(
                        Cause.Kind.HOST_OBSTACLE,
                        member.name(),
                        member.management().obstacle().orElseThrow().reason()))
                .toList();
        return Problem.ifAny(
                causes,
                Repair.of(repairs -> blocked.stream()
                        .map(member -> ownersStep(repairs, member))
                        .toList()));
    }

    private static Advice ownersStep(Repairs repairs, MemberEvidence member) {
        String remedy = member.management().obstacle().orElseThrow().remedy();
        return member.management().foreign()
                ? repairs.step(Action.USE_OTHER_SYSTEM, remedy)
                : repairs.step(Action.REMOVE_OBSTACLE, List.of(member.name()), remedy);
    }

    /** No plan can reach a new node until the cluster file has it. */
    static Optional<Problem> notAdopted(ClusterEvidence evidence) {
        List<String> joined = new KubeadmNodes(evidence).joined();
        List<Cause> causes = facts(
                Cause.Kind.CONFIGURATION_DIFFERS, joined, "the member runs on a node that is not in the cluster file");
        return Problem.ifAny(causes, Repair.of(repairs -> {
            ClusterSpec cluster = evidence.site().kubernetes().pods().orElseThrow();
            return evidence.members(MemberCondition.SERVES::equals).stream()
                    .filter(member -> member.host().isPresent())
                    .flatMap(member -> cluster.member(member.name()).stream())
                    .map(known -> repairs.step(Action.ADOPT_NODES, joined, adoption(cluster, known)))
                    .limit(1)
                    .toList();
        }));
    }

    /** The arguments with which {@code cluster adopt} finds all nodes through {@code known}. */
    private static String adoption(ClusterSpec cluster, NodeSpec known) {
        String user = cluster.sshTo(known)
                .user()
                .map(name -> " --ssh-user " + Quoting.of(name))
                .orElse("");
        return Quoting.of(cluster.name()) + " --hosts " + Quoting.of(known.sshHost()) + user;
    }

    private static List<Cause> facts(Cause.Kind kind, List<String> members, String text) {
        return members.stream().map(name -> Cause.fact(kind, name, text)).toList();
    }

    /** The reset of k3s or RKE2 leaves one member, and the other servers must join it. */
    static Optional<Problem> resetUnfinished(ClusterEvidence evidence) {
        return RancherAdvice.of(new Repairs(evidence, List.of()))
                .flatMap(own -> own.restored()
                        .map(restored -> Problem.of(
                                ClusterCondition.RECOVERING,
                                facts(
                                        Cause.Kind.REMOVED_MEMBER,
                                        own.leftBehind(restored),
                                        "it has not joined the cluster of " + restored),
                                Repair.of(_ -> own.afterReset(restored)))));
    }
}

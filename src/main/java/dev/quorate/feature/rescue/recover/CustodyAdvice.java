package dev.quorate.feature.rescue.recover;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.KubeadmJob;
import dev.quorate.session.health.Advice;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Corrects an assessment where its commands would be refused, because kubeadm or another system has to act. */
record CustodyAdvice(Assessment found, ClusterSpec cluster) {
    Assessment assess() {
        List<String> reasons = new ArrayList<>();
        Set<Advice> first = new LinkedHashSet<>();
        boolean foreign = false;
        for (MemberEvidence member : found.evidence().members()) {
            Custody custody = member.findings().map(MemberFindings::custody).orElse(Custody.OWN);
            custody.movedTo()
                    .ifPresent(file ->
                            reasons.add("%s: its manifest is moved away, to %s".formatted(member.name(), file)));
            custody.obstacle().ifPresent(obstacle -> {
                reasons.add(member.name() + ": " + obstacle.reason());
                first.add(new Advice(
                        "",
                        custody.foreign()
                                ? obstacle.remedy()
                                : "for %s: %s; then run recover again".formatted(member.name(), obstacle.remedy())));
            });
            foreign |= custody.foreign();
        }
        if (!foreign) {
            reasons.addAll(found.reasons());
        }
        List<Advice> advice = first.isEmpty()
                ? found.advice().stream().map(this::withinKubeadm).toList()
                : List.copyOf(first);
        return new Assessment(found.evidence(), found.condition(), reasons, advice);
    }

    private Advice withinKubeadm(Advice advice) {
        if (!cluster.service().hasPods() || !advice.command().contains(" --host ")) {
            return advice;
        }
        String way = advice.command().startsWith("member replace")
                ? "start the node of %s again; only if it is gone for good, %s"
                        .formatted(advice.command().split(" ")[2], KubeadmJob.MOVE.way(cluster))
                : "only if all nodes are gone for good: build new ones with 'kubeadm init' and the old /etc/kubernetes/pki, run '%s', then 'recover restore FILE'"
                        .formatted(KubeadmJob.adoptAgain(cluster));
        return new Advice("", way, advice.further());
    }
}

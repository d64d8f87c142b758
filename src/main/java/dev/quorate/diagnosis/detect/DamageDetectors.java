package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.remote.ProcessExit;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.cluster.advice.Action;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.format.store.Integrity;
import dev.quorate.model.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Detectors for an etcd that writes to a damaged database, whose unreachable pages may have the only copy of keys. */
final class DamageDetectors {
    private static final String MANIFEST = ServiceSpec.STATIC_PODS.unit();

    private DamageDetectors() {}

    /** What can be saved is known only once the files no longer change. */
    static Optional<Problem> servesDamaged(ClusterEvidence evidence) {
        List<Cause> causes = new ArrayList<>();
        evidence.site().served().forEach((name, integrity) -> {
            if (integrity instanceof Integrity.Damaged(String reason)) {
                causes.add(Cause.fact(Cause.Kind.DATA_DAMAGED, name, "the database " + reason));
            }
        });
        List<String> names = causes.stream().map(Cause::member).toList();
        return Problem.ifAny(
                ProblemKind.SERVES_DAMAGED, causes, Repair.of(Action.STOP_DAMAGED, names, "; then run recover again"));
    }

    /** The kubelet restarts a static pod for as long as it has the manifest. */
    static Optional<Problem> restartsOnDamage(ClusterEvidence evidence) {
        boolean pods = evidence.site().kubernetes().pods().isPresent();
        List<String> names = MemberEvidence.names(evidence.members().stream()
                .filter(MemberEvidence::mayBeSalvaged)
                .filter(member -> runsOrRestarts(member) || (pods && member.is(State.DEAD)))
                .toList());
        String how = pods
                ? ". On the node, run: mv %s %s"
                        .formatted(StaticPods.DIRECTORY.resolve(MANIFEST), StaticPods.stoppedManifest(MANIFEST))
                : "";
        return Problem.when(
                !names.isEmpty(), ProblemKind.RESTARTS_ON_DAMAGE, Repair.of(Action.STOP_DAMAGED, names, how));
    }

    private static boolean runsOrRestarts(MemberEvidence member) {
        return member.hasProcess()
                || member.lastExit().filter(ProcessExit::retrying).isPresent();
    }
}

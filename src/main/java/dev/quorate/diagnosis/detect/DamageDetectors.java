package dev.quorate.diagnosis.detect;

import dev.quorate.cluster.advice.Action;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.format.store.Integrity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Detectors for an etcd that writes to a damaged database, whose unreachable pages may have the only copy of keys. */
final class DamageDetectors {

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
                ClusterCondition.CORRUPT, causes, Repair.of(Action.STOP_DAMAGED, names, "; then run recover again"));
    }
}

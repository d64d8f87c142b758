package dev.quorate.diagnosis.rules;

import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.session.health.ClusterState;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A row of {@link DiagnosisRules}: when it applies, and the function that judges. */
@FunctionalInterface
interface Rule {
    void addTo(DiagnosisBuilder diagnosis);

    /** It is tried for every cluster, whether or not an earlier rule has matched. */
    static Rule always(Function<ClusterEvidence, Optional<Verdict>> judge) {
        return diagnosis -> judge.apply(diagnosis.evidence()).ifPresent(diagnosis::found);
    }

    /** It is tried for every cluster that has a quorum, whether or not an earlier rule has matched. */
    static Rule withQuorum(BiFunction<ClusterEvidence, ClusterState, Optional<Verdict>> judge) {
        return always(evidence ->
                evidence.state().filter(ClusterState::quorum).flatMap(state -> judge.apply(evidence, state)));
    }

    /** These rules exclude each other, so each may assume that those before it did not match. */
    static Rule withoutQuorum(Function<ClusterEvidence, Optional<Verdict>> judge) {
        return diagnosis -> {
            if (lacksQuorum(diagnosis.evidence()) && !diagnosis.explainsQuorum()) {
                judge.apply(diagnosis.evidence()).ifPresent(diagnosis::foundForQuorum);
            }
        };
    }

    /** It judges the evidence alone, and its causes and advice are added to those of the other rules. */
    static Rule also(Function<ClusterEvidence, Optional<Verdict>> judge) {
        return diagnosis -> judge.apply(diagnosis.evidence()).ifPresent(diagnosis::add);
    }

    /** It sees the diagnosis so far, and its verdict says how it adds to that. */
    static Rule then(BiFunction<ClusterEvidence, Diagnosis, Optional<Verdict>> judge) {
        return diagnosis -> judge.apply(diagnosis.evidence(), diagnosis.soFar()).ifPresent(diagnosis::add);
    }

    /**
     * Hanging writes are a lost quorum if the files of too many members are damaged. If etcd refuses to report any status to this
     * user, nothing is known about the quorum.
     */
    private static boolean lacksQuorum(ClusterEvidence evidence) {
        if (evidence.quorum()) {
            return evidence.hosts()
                    && evidence.state().orElseThrow().writesHang()
                    && !evidence.votesAtBest().present();
        }
        return evidence.loginRefusal().isEmpty()
                || evidence.state().filter(state -> state.refusal().isEmpty()).isPresent();
    }
}

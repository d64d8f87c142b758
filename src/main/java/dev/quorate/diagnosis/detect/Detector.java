package dev.quorate.diagnosis.detect;

import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** A function of the evidence alone. */
@FunctionalInterface
interface Detector {

    Optional<Problem> in(ClusterEvidence evidence);

    static List<Problem> all(List<Detector> detectors, ClusterEvidence evidence) {
        return detectors.stream().flatMap(each -> each.in(evidence).stream()).toList();
    }

    static Detector firstOf(Detector... detectors) {
        return evidence ->
                Stream.of(detectors).flatMap(each -> each.in(evidence).stream()).findFirst();
    }

    /** For a {@code symptom} that {@code cause} has too. */
    static Detector unless(Detector cause, Detector symptom) {
        return evidence -> cause.in(evidence).isPresent() ? Optional.empty() : symptom.in(evidence);
    }

    static Detector withQuorum(BiFunction<ClusterEvidence, ClusterState, Optional<Problem>> detector) {
        return evidence ->
                evidence.state().filter(ClusterState::quorum).flatMap(state -> detector.apply(evidence, state));
    }

    static Detector withoutQuorum(Detector... detectors) {
        return evidence -> evidence.lacksQuorum() ? firstOf(detectors).in(evidence) : Optional.empty();
    }
}

package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.reading.ReadScope;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The endpoints of one client whose hosts did not respond, so that only polls and guarded steps wait for them again. */
final class SilentEndpoints {

    private record Attempt(long ended, EndpointProblem problem) {}

    private final Map<Endpoint, Attempt> attempts = new ConcurrentHashMap<>();

    void found(Endpoint endpoint, EndpointProblem problem) {
        if (problem.kind() == EndpointProblem.Kind.UNREACHABLE) {
            attempts.put(endpoint, new Attempt(ReadScope.now(), problem));
        } else {
            responded(endpoint);
        }
    }

    void responded(Endpoint endpoint) {
        attempts.remove(endpoint);
    }

    /** Empty if the calling thread must try {@code endpoint}. */
    Optional<EndpointProblem> problemOf(Endpoint endpoint) {
        return Optional.ofNullable(attempts.get(endpoint))
                .filter(last -> ReadScope.current()
                        .filter(scope -> scope.acceptsSilence(last.ended()))
                        .isPresent())
                .map(Attempt::problem);
    }
}

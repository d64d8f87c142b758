package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.reading.ReadScope;
import org.junit.jupiter.api.Test;

class SilentEndpointsTest {

    private static final Endpoint MEMBER = new Endpoint("http://e1");

    private final SilentEndpoints silent = new SilentEndpoints();

    @Test
    void onlyAGuardWaitsForADeadHostAgain() {
        try (var _ = ReadScope.open()) {
            silent.found(MEMBER, new EndpointProblem("timed out", "", EndpointProblem.Kind.UNREACHABLE));

            assertThat(silent.problemOf(MEMBER)).isPresent();
            try (var _ = ReadScope.afresh("guard")) {
                assertThat(silent.problemOf(MEMBER)).isEmpty();
            }
        }
        assertThat(silent.problemOf(MEMBER)).isEmpty();
    }

    @Test
    void aMemberThatWaitsForAQuorumIsTriedAgain() {
        try (var _ = ReadScope.open()) {
            silent.found(MEMBER, new EndpointProblem("no handshake", "", EndpointProblem.Kind.UNANSWERED));

            assertThat(silent.problemOf(MEMBER)).isEmpty();
        }
    }
}

package dev.quorate.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Refusal;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClientEvidenceTest {

    private static final Failure DOWN = Failure.of(ExitCode.BAD_CONNECTION, "connection refused");
    private static final Failure HANDSHAKE =
            new Failure("unknown authority", "specify the CA", ExitCode.BAD_CONNECTION, Refusal.TLS_FAILED);
    private static final Failure NO_LEADER =
            new Failure("no leader", "run recover", ExitCode.BAD_CONNECTION, Refusal.NO_LEADER);

    @Test
    void aMemberThatIsDownDoesNotHideTheFailedHandshakesOfTheOthers() {
        assertThat(of(DOWN, HANDSHAKE, HANDSHAKE).failedHandshake()).contains(HANDSHAKE);
    }

    @Test
    void aMemberThatAnswersShowsThatTheCertificatesOfThisMachineWork() {
        assertThat(of(DOWN, HANDSHAKE, NO_LEADER).silence()).contains(NO_LEADER);
    }

    private static ClientEvidence of(Failure... failures) {
        var endpoint = new Endpoint("https://10.0.0.1:2379");
        return ClientEvidence.of(
                new ProbeResult.Nothing(Stream.of(failures)
                        .<Reply<?>>map(failure -> new Reply.Failed<>(endpoint, Duration.ZERO, failure))
                        .toList()),
                ServingEvidence.NONE);
    }
}

package dev.quorate.feature.observe.status;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.advice.AdviceText;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.output.View;
import dev.quorate.session.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The status of a cluster of which no endpoint answered, so that its members are not known either.
 *
 * @param expired when the session's client certificate expired, if it has
 */
record UnreachableReport(
        Optional<String> cluster, List<Reply<?>> replies, Diagnosis diagnosis, Optional<Instant> expired)
        implements StatusReport {

    static final String VERDICT = "unknown: no endpoint responded";

    @Override
    public View view() {
        return new UnreachableView(this);
    }

    /** Empty, because the view already shows them. */
    @Override
    public List<String> problems() {
        return List.of();
    }

    @Override
    public void requireWorking() {
        String hint = replies.stream()
                .flatMap(reply -> reply.failure().stream())
                .map(Failure::hint)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("check the endpoints; to see where they are configured, run context explain");
        throw OperatorException.of(
                diagnosis.outage().exitCode(),
                replies.size() == 1
                        ? "the endpoint did not respond"
                        : "none of the " + replies.size() + " endpoints responded",
                expired.map(time -> "your client certificate expired at " + AdviceText.time(time) + "; run recover")
                        .orElse(hint));
    }
}

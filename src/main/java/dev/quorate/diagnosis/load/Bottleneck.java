package dev.quorate.diagnosis.load;

import dev.quorate.diagnosis.result.Cause;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that loads a member, or that it waits for.
 *
 * @param topic the same for the same thing on several members
 * @param facts what it is, then the details
 */
public record Bottleneck(String topic, Cause.Kind kind, String member, List<String> facts, String remedy) {

    public String text() {
        return (kind == Cause.Kind.SLOW_DISK ? "slow disk: " : "") + String.join("; ", facts);
    }

    /** @param withRemedy for a finding that gets no step */
    List<Cause> causes(boolean withRemedy) {
        Cause first = kind == Cause.Kind.SLOW_DISK
                ? new Cause(kind, member, true, "slow disk on " + member + ": " + facts.getFirst())
                : Cause.fact(kind, member, facts.getFirst() + (withRemedy ? "; if that matters, " + remedy : ""));
        return Stream.concat(Stream.of(first), facts.stream().skip(1).map(fact -> Cause.fact(kind, member, fact)))
                .toList();
    }

    /** Memory alone slows nothing down, and work of unknown origin explains nothing. */
    public boolean delaysRequests() {
        return !topic.equals(LoadPattern.MEMORY.name()) && !topic.equals(LoadPattern.BACKGROUND_WORK.name());
    }
}

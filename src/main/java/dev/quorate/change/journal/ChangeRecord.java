package dev.quorate.change.journal;

import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.records.UnfinishedOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rolling change that has begun and not ended, as it is recorded on the hosts.
 *
 * @param run identifies the run of a command that is in charge of it
 * @param console who set the state: user, machine and the cluster's directory there
 */
public record ChangeRecord(ChangeOrder order, State state, String run, String console) {
    private static final Pattern TEXT =
            Pattern.compile("(\\w+) ([!-~][ -~]*)\nsoak (\\d{1,12}) ms\n(\\w+) ([\\w-]+)\nby (\\P{C}+)\n");

    /** Whether it is to go on. A change whose console was killed, or that failed, still counts as running. */
    public enum State {
        RUNNING,
        PAUSED,
        ABORTED
    }

    /** Empty if {@code text} is not a record. */
    static Optional<ChangeRecord> parse(String text) {
        Matcher found = TEXT.matcher(text);
        if (!found.matches()) {
            return Optional.empty();
        }
        try {
            ChangeOrder order = new ChangeOrder(
                    ChangeOrder.Kind.valueOf(found.group(1)),
                    List.of(found.group(2).split(" ")),
                    Duration.ofMillis(Long.parseLong(found.group(3))),
                    true);
            return Optional.of(new ChangeRecord(order, State.valueOf(found.group(4)), found.group(5), found.group(6)));
        } catch (IllegalArgumentException e) {
            Tolerated.failure("read the record of a rolling change", e);
            return Optional.empty();
        }
    }

    /** A change from the directory of {@code own} console does not count: the lock there keeps two from running. */
    public boolean mayRunBesides(String own) {
        return state == State.RUNNING && !console.equals(own);
    }

    /** Whether it keeps {@code own} console from starting another change. */
    public boolean holdsBack(String own) {
        return state == State.PAUSED || mayRunBesides(own);
    }

    /** The same change as every command sees it. Only {@code cluster resume} knows how another console has begun it. */
    public UnfinishedOperation asUnfinished(String cluster, String own) {
        return UnfinishedOperation.of(order.kind().operation(), order.title(), cluster)
                .continuedBy("cluster resume " + cluster)
                .in(
                        state == State.PAUSED ? UnfinishedOperation.State.PAUSED : UnfinishedOperation.State.STOPPED,
                        console.replaceFirst(":.*", ""))
                .inPhase("", holdsBack(own));
    }

    String text() {
        return "%s %s\nsoak %d ms\n%s %s\nby %s\n"
                .formatted(
                        order.kind(),
                        String.join(" ", order.arguments()),
                        order.soak().toMillis(),
                        state,
                        run,
                        console.replaceAll("\\p{C}", "?"));
    }
}

package dev.quorate.diagnosis.collect;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.ParallelWork.Work;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.NodeLayout;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Asks several hosts at the same time. Closing it ends what still runs.
 *
 * @param begun when they were asked, by {@code clock}
 * @param clock stops while the operator answers a question, such as one for a passphrase
 */
public record HostAnswers<T>(ExecutorService threads, Map<String, Future<T>> answers, Instant begun, Clock clock)
        implements AutoCloseable {

    private static final long POLL_MILLISECONDS = 20;

    /** The answers by member, for a caller that has nothing else to do meanwhile. */
    public static <T> Map<String, HostReply<T>> await(
            List<NodeLayout> members, Clock clock, Duration timeout, Work<NodeLayout, T> question)
            throws InterruptedException {
        try (var asked = ask(members, clock, question)) {
            return asked.within(timeout);
        }
    }

    static <T> HostAnswers<T> ask(List<NodeLayout> members, Clock clock, Work<NodeLayout, T> question) {
        return ask(members, NodeLayout::name, clock, question);
    }

    static <T> HostAnswers<T> none(Clock clock) {
        return new HostAnswers<>(Daemons.perTask("host"), Map.of(), clock.instant(), clock);
    }

    static <H, T> HostAnswers<T> ask(List<H> members, Function<H, String> name, Clock clock, Work<H, T> question) {
        ExecutorService threads = Daemons.perTask("host");
        Map<String, Future<T>> answers = new LinkedHashMap<>();
        for (H member : members) {
            answers.put(name.apply(member), threads.submit(() -> question.on(member)));
        }
        return new HostAnswers<>(threads, answers, clock.instant(), clock);
    }

    /** The answers by member. A host that has not answered {@code timeout} after it was asked counts as silent. */
    Map<String, HostReply<T>> within(Duration timeout) throws InterruptedException {
        Map<String, HostReply<T>> found = new LinkedHashMap<>();
        for (String member : answers.keySet()) {
            found.put(member, of(member, timeout));
        }
        return found;
    }

    /** Like {@link #within}, but counts the time from now, and does not wait for other hosts than those of {@code members}. */
    Map<String, HostReply<T>> of(List<NodeLayout> members, Duration timeout) throws InterruptedException {
        Map<String, Future<T>> some = new LinkedHashMap<>(answers);
        some.keySet().retainAll(members.stream().map(NodeLayout::name).toList());
        return new HostAnswers<>(threads, some, clock.instant(), clock).within(timeout);
    }

    HostReply<T> of(String member, Duration timeout) throws InterruptedException {
        return HostReply.of(member, Objects.requireNonNull(answers.get(member)), answer -> value(answer, timeout));
    }

    private T value(Future<T> answer, Duration timeout) throws InterruptedException {
        while (true) {
            try {
                return answer.get(POLL_MILLISECONDS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException _) {
                if (begun.plus(timeout).isBefore(clock.instant())) {
                    String what = String.format(Locale.ROOT, "no response within %.1f s", timeout.toMillis() / 1e3);
                    throw new OperatorException(
                            new Failure(what, Hint.NONE, ExitCode.BAD_CONNECTION, Refusal.UNANSWERED));
                }
            } catch (ExecutionException e) {
                throw ParallelWork.failure(e);
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}

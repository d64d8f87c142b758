package dev.quorate.diagnosis.collect;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.concurrent.ParallelWork.Work;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.node.NodeLayout;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks the hosts of several members at the same time. Closing it ends what still runs.
 *
 * @param begun when they were asked, by {@code clock}
 * @param clock stops while the operator answers a question, such as one for a passphrase
 */
public record HostAnswers<T>(ExecutorService threads, Map<String, Future<T>> answers, Instant begun, Clock clock)
        implements AutoCloseable {

    private static final long POLL_MILLISECONDS = 20;

    /** What a host answered, or else why it did not. */
    public record Answer<T>(Optional<T> value, String problem, Refusal refusal) {

        public Answer(Optional<T> value, String problem) {
            this(value, problem, Refusal.NONE);
        }
    }

    public static <T> HostAnswers<T> ask(List<NodeLayout> members, Clock clock, Work<NodeLayout, T> question) {
        ExecutorService threads = Daemons.perTask("host");
        Map<String, Future<T>> answers = new LinkedHashMap<>();
        for (NodeLayout member : members) {
            answers.put(member.member().name(), threads.submit(() -> question.on(member)));
        }
        return new HostAnswers<>(threads, answers, clock.instant(), clock);
    }

    /** The answers by member. A host that has not answered {@code timeout} after it was asked counts as silent. */
    public Map<String, Answer<T>> within(Duration timeout) throws InterruptedException {
        Map<String, Answer<T>> found = new LinkedHashMap<>();
        for (Map.Entry<String, Future<T>> answer : answers.entrySet()) {
            found.put(answer.getKey(), answer(answer.getValue(), timeout));
        }
        return found;
    }

    /** The answer of one host, however long it takes. Throws what the question has thrown. */
    T await(String member) throws InterruptedException {
        try {
            return Objects.requireNonNull(answers.get(member)).get();
        } catch (ExecutionException e) {
            throw new OperatorException(problem(Objects.requireNonNullElse(e.getCause(), e)));
        }
    }

    /** Like {@link #within}, but does not wait for other hosts than those of {@code members}. */
    Map<String, Answer<T>> of(List<NodeLayout> members, Duration timeout) throws InterruptedException {
        Map<String, Future<T>> some = new LinkedHashMap<>(answers);
        some.keySet().retainAll(members.stream().map(NodeLayout::name).toList());
        return new HostAnswers<>(threads, some, clock.instant(), clock).within(timeout);
    }

    private Answer<T> answer(Future<T> future, Duration timeout) throws InterruptedException {
        while (true) {
            try {
                return new Answer<>(Optional.of(future.get(POLL_MILLISECONDS, TimeUnit.MILLISECONDS)), "");
            } catch (TimeoutException e) {
                if (begun.plus(timeout).isBefore(clock.instant())) {
                    return new Answer<>(
                            Optional.empty(),
                            String.format(Locale.ROOT, "no response within %.1f s", timeout.toMillis() / 1e3));
                }
            } catch (ExecutionException e) {
                Failure failure = problem(Objects.requireNonNullElse(e.getCause(), e));
                return new Answer<>(Optional.empty(), failure.what(), failure.refusal());
            }
        }
    }

    private static Failure problem(Throwable thrown) throws InterruptedException {
        return switch (thrown) {
            case OperatorException failure -> failure.failure();
            case InterruptedException interruption -> throw interruption;
            case RuntimeException bug -> throw bug;
            default -> throw new IllegalStateException(thrown);
        };
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}

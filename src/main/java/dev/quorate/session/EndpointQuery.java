package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ContainerSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries several endpoints in parallel and waits for all of them, up to a deadline. */
public final class EndpointQuery {

    /** Short, because the kernel accepts a connection even if the process behind it is busy. */
    private static final Duration MAX_PROBE_TIME = Duration.ofSeconds(1);

    private EndpointQuery() {}

    /** A query to one endpoint. {@code client} is the session's client, not limited to the endpoint. */
    @FunctionalInterface
    public interface Call<T> {
        T on(EtcdClient client, Endpoint endpoint);
    }

    /**
     * Asks all {@code endpoints}.
     *
     * @param deadline for all of them; endpoints that have not answered by then are reported as failed
     * @return one reply for each endpoint, in their order
     */
    public static <T> List<Reply<T>> ask(List<Endpoint> endpoints, Duration deadline, Function<Endpoint, T> call)
            throws InterruptedException {
        ExecutorService threads = Daemons.perTask("endpoint");
        try {
            return ask(threads, endpoints, deadline, call);
        } finally {
            threads.shutdownNow();
        }
    }

    /** Like {@link #ask(List, Duration, Function)}, without the endpoints that have failed or are late. */
    public static <T> Map<Endpoint, T> values(List<Endpoint> endpoints, Duration deadline, Function<Endpoint, T> call)
            throws InterruptedException {
        return values(ask(endpoints, deadline, call));
    }

    public static <T> Map<Endpoint, T> values(List<Reply<T>> replies) {
        Map<Endpoint, T> values = new LinkedHashMap<>();
        replies.forEach(reply -> reply.value().ifPresent(value -> values.put(reply.endpoint(), value)));
        return values;
    }

    /** Like {@link #ask(List, Duration, Function)}, on {@code threads}, for a caller that asks often. */
    public static <T> List<Reply<T>> ask(
            ExecutorService threads, List<Endpoint> endpoints, Duration deadline, Function<Endpoint, T> call)
            throws InterruptedException {
        List<Callable<Reply<T>>> questions = endpoints.stream()
                .<Callable<Reply<T>>>map(endpoint -> () -> ask(endpoint, call))
                .toList();
        List<Future<Reply<T>>> answers = threads.invokeAll(questions, deadline.toNanos(), TimeUnit.NANOSECONDS);
        return inOrder(endpoints, deadline, answers);
    }

    /**
     * Asks all {@code endpoints} and waits for the first that answers.
     *
     * @return the replies up to then: at most one succeeded, and it is the last
     */
    public static <T> List<Reply<T>> untilFirst(List<Endpoint> endpoints, Duration deadline, Function<Endpoint, T> call)
            throws InterruptedException {
        ExecutorService threads = Daemons.perTask("endpoint");
        try {
            CompletionService<Reply<T>> answers = new ExecutorCompletionService<>(threads);
            endpoints.forEach(endpoint -> answers.submit(() -> ask(endpoint, call)));
            return untilFirst(endpoints, deadline, answers);
        } finally {
            threads.shutdownNow();
        }
    }

    /** The endpoints that did not answer in time but accept connections: with more time they may answer. */
    public static List<Endpoint> slowButListening(EtcdClient client, List<? extends Reply<?>> replies)
            throws InterruptedException {
        return lateWith(Set.of(PortState.OPEN), client, replies);
    }

    /**
     * Like {@link #slowButListening}, but also those with a closed port. Such a call was late only because this process was slow, and
     * another one reports the real cause.
     */
    public static List<Endpoint> slowButReachable(EtcdClient client, List<? extends Reply<?>> replies)
            throws InterruptedException {
        return lateWith(Set.of(PortState.OPEN, PortState.CLOSED), client, replies);
    }

    private static List<Endpoint> lateWith(Set<PortState> states, EtcdClient client, List<? extends Reply<?>> replies)
            throws InterruptedException {
        List<Endpoint> late =
                replies.stream().filter(Reply::late).map(Reply::endpoint).toList();
        return ask(late, MAX_PROBE_TIME.plus(client.distanceAllowance()), client::portState).stream()
                .filter(reply ->
                        reply.value().map(states::contains).orElseGet(() -> reply.late() && isTunnel(reply.endpoint())))
                .map(Reply::endpoint)
                .toList();
    }

    /**
     * Merges the replies of endpoints that were queried again, {@code waited} after the first query; the new replies
     * come last. If an endpoint is late the second time, the reason of its first failure is kept.
     */
    public static <T> List<Reply<T>> updated(List<Reply<T>> first, Duration waited, List<Reply<T>> again) {
        Map<Endpoint, Reply<T>> before = new HashMap<>();
        first.forEach(reply -> before.put(reply.endpoint(), reply));
        Set<Endpoint> asked = again.stream().map(Reply::endpoint).collect(Collectors.toSet());
        return Stream.concat(
                        first.stream().filter(reply -> !asked.contains(reply.endpoint())),
                        again.stream().map(reply -> latest(before.get(reply.endpoint()), reply.after(waited))))
                .toList();
    }

    /** Opening a tunnel takes a login and a command on its host, which may take longer than a probe. */
    private static boolean isTunnel(Endpoint endpoint) {
        return endpoint.socket().isEmpty() && endpoint.host().endsWith(ContainerSpec.TUNNEL_DOMAIN);
    }

    private static <T> Reply<T> latest(@Nullable Reply<T> before, Reply<T> now) {
        return now instanceof Reply.Late && before instanceof Reply.Failed ? before : now;
    }

    private static <T> List<Reply<T>> untilFirst(
            List<Endpoint> endpoints, Duration deadline, CompletionService<Reply<T>> answers)
            throws InterruptedException {
        long end = System.nanoTime() + deadline.toNanos();
        List<Reply<T>> replies = new ArrayList<>();
        while (replies.size() < endpoints.size()) {
            Future<Reply<T>> answer = answers.poll(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            if (answer == null) {
                break;
            }
            replies.add(result(answer));
            if (replies.getLast().value().isPresent()) {
                return replies;
            }
        }
        Set<Endpoint> silent = new LinkedHashSet<>(endpoints);
        replies.forEach(reply -> silent.remove(reply.endpoint()));
        silent.forEach(endpoint -> replies.add(new Reply.Late<>(endpoint, deadline)));
        return replies;
    }

    private static <T> Reply<T> ask(Endpoint endpoint, Function<Endpoint, T> call) {
        long start = System.nanoTime();
        try {
            T answer = call.apply(endpoint);
            return new Reply.Answered<>(endpoint, since(start), answer);
        } catch (OperatorException e) {
            return new Reply.Failed<>(endpoint, since(start), e.failure());
        }
    }

    private static Duration since(long start) {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static <T> List<Reply<T>> inOrder(
            List<Endpoint> endpoints, Duration deadline, List<Future<Reply<T>>> answers) throws InterruptedException {
        List<Reply<T>> replies = new ArrayList<>();
        for (int i = 0; i < endpoints.size(); i++) {
            Future<Reply<T>> answer = answers.get(i);
            replies.add(answer.isCancelled() ? new Reply.Late<>(endpoints.get(i), deadline) : result(answer));
        }
        return replies;
    }

    private static <T> Reply<T> result(Future<Reply<T>> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Interruption interruption
                    ? interruption
                    : new IllegalStateException(e.getCause());
        }
    }
}

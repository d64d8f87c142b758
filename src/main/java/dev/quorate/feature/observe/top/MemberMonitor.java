package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.time.Sleeper;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.MemberState;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Queries one member repeatedly. Its status, its metrics and its certificate do not wait for each other. */
final class MemberMonitor implements AutoCloseable {

    /** After this time a member counts as unreachable, even if the interval is longer. */
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    /** A page of metrics has thousands of lines, and costs the member and the console far more than a status. */
    private static final Duration METRICS_INTERVAL = Duration.ofSeconds(5);

    /** Above this number of members, metrics are read half as often. */
    private static final int FEW_MEMBERS = 5;

    /** Reading a certificate takes a TLS handshake. */
    private static final Duration CERTIFICATE_INTERVAL = Duration.ofMinutes(5);

    private final Endpoint endpoint;
    private final MetricsHistory history = new MetricsHistory();
    private final RepeatedQuery<EndpointStatus> status;
    private final RepeatedQuery<RecentMetrics> metrics;
    private final RepeatedQuery<Optional<X509Certificate>> certificate;

    /**
     * @param interval between two queries
     * @param timeout how long to wait for metrics and certificates, which may be slow over long distances
     * @param members number of members in the cluster
     */
    MemberMonitor(EtcdClient client, Endpoint endpoint, Supplier<Duration> interval, Duration timeout, int members) {
        this.endpoint = endpoint;
        this.status = new RepeatedQuery<>(
                endpoint, interval, TIMEOUT, place -> client.maintenance().status(place));
        this.metrics = new RepeatedQuery<>(
                endpoint,
                () -> metricsInterval(interval.get(), members),
                timeout,
                place -> history.add(client.metrics(place), System.nanoTime()));
        this.certificate =
                new RepeatedQuery<>(endpoint, () -> CERTIFICATE_INTERVAL, timeout, client::serverCertificate);
    }

    /** The second reading comes early, because rates need two. */
    private Duration metricsInterval(Duration chosen, int members) {
        Duration minDuration = METRICS_INTERVAL.multipliedBy(members > FEW_MEMBERS ? 2 : 1);
        return history.hasRates() && chosen.compareTo(minDuration) < 0 ? minDuration : chosen;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** @param known the state of the member at the last check of the whole cluster */
    MemberState state(MemberState known) {
        return status.last().map(reply -> state(known.member(), reply)).orElse(known);
    }

    private MemberState state(Member member, Reply<EndpointStatus> reply) {
        Optional<EndpointStatus> own =
                reply.value().filter(answer -> answer.header().memberId() == member.id());
        Optional<Failure> failure = reply.failure();
        if (own.isEmpty() && failure.isEmpty()) {
            failure = Optional.of(Failure.of(ExitCode.BAD_CONNECTION, endpoint + " is served by another member"));
        }
        return new MemberState(member, Optional.of(endpoint), own, failure, reply.took());
    }

    List<Optional<Duration>> latencies() {
        return status.latencies();
    }

    /** Empty if the last attempt to read them failed. */
    Optional<RecentMetrics> metrics() {
        return metrics.last().flatMap(Reply::value);
    }

    /** The certificate that it presents to clients; empty without TLS. */
    Optional<X509Certificate> certificate() {
        return certificate.last().flatMap(Reply::value).flatMap(found -> found);
    }

    @Override
    public void close() {
        status.close();
        metrics.close();
        certificate.close();
    }

    /** Asks one endpoint the same question repeatedly, on a thread of its own, and keeps the last reply. */
    private static final class RepeatedQuery<T> implements AutoCloseable {

        /** How soon a change of the interval takes effect. */
        private static final Duration GLANCE = Duration.ofSeconds(1);

        private static final Duration MAX_PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);
        private static final int LATENCIES_KEPT = 10;

        private final Deque<Optional<Duration>> latencies = new ArrayDeque<>();
        private final Endpoint endpoint;
        private final Supplier<Duration> interval;
        private final Function<Endpoint, T> question;
        private final Thread thread;
        private volatile @Nullable Reply<T> last;

        /**
         * @param interval time between the beginnings of two queries; may change
         * @param timeout how long to wait for each answer
         */
        RepeatedQuery(
                Endpoint endpoint, Supplier<Duration> interval, Duration timeout, Function<Endpoint, T> question) {
            this.endpoint = endpoint;
            this.interval = interval;
            this.question = question;
            this.thread = Daemons.start("top " + endpoint, () -> run(timeout));
        }

        private void run(Duration timeout) {
            long begin = System.nanoTime();
            ExecutorService caller = Daemons.atMost(1, "top call");
            try {
                while (true) {
                    keep(EndpointQuery.ask(caller, List.of(endpoint), timeout, question)
                            .getFirst());
                    begin = awaitNext(begin);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                caller.shutdownNow();
            }
        }

        private synchronized void keep(Reply<T> reply) {
            last = reply;
            latencies.add(reply.value().map(_ -> reply.took()));
            if (latencies.size() > LATENCIES_KEPT) {
                latencies.remove();
            }
        }

        /** How long the last queries took, oldest first; empty for those that failed. */
        synchronized List<Optional<Duration>> latencies() {
            return List.copyOf(latencies);
        }

        /** Waits until the next query is due, and returns when that was. */
        private long awaitNext(long begin) throws InterruptedException {
            long answered = System.nanoTime();
            long due = next(begin, answered);
            while (due - System.nanoTime() > 0) {
                long left = Math.max(0, due - System.nanoTime());
                Sleeper.real().sleep(Duration.ofNanos(Math.min(left, GLANCE.toNanos())));
                due = next(begin, answered);
            }
            return due;
        }

        /**
         * When the next query is due: a whole number of intervals after {@code begin}, however long the answer took. All
         * members are then queried at the same moments, and their raft indexes can be compared.
         */
        private long next(long begin, long answered) {
            long length = interval.get().toNanos();
            if (last().flatMap(Reply::failure).isPresent()) {
                length = Math.min(length, MAX_PAUSE_AFTER_FAILURE.toNanos());
            }
            return begin + ((answered - begin) / length + 1) * length;
        }

        /** Empty until the first query has ended. */
        Optional<Reply<T>> last() {
            return Optional.ofNullable(last);
        }

        @Override
        public void close() {
            thread.interrupt();
        }
    }
}

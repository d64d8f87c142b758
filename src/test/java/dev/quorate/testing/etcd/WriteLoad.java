package dev.quorate.testing.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;

/** Clients that write 25 keys a second each, and an observer that counts the voters, while a cluster is changed. */
public final class WriteLoad implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(40);

    private final String prefix = "load/" + System.nanoTime() + "/";
    private final List<SteadyWriter> writers = new ArrayList<>();
    private final List<ProbeResult> withoutQuorum = new CopyOnWriteArrayList<>();
    private final List<RuntimeException> observerFailures = new CopyOnWriteArrayList<>();
    private final EtcdSettings settings;
    private final EtcdClient observer;
    private final ExecutorService observing;
    private final long firstTerm;
    private final long start;

    /**
     * What the clients saw.
     *
     * @param lost acknowledged writes that are missing
     * @param failures writes that failed again when they were retried
     * @param withoutQuorum the states in which fewer voters answered than a quorum needs; they are asked twice a second
     * @param terms the increase of the raft term, which is at least the number of leader changes
     */
    public record Figures(
            int acknowledged,
            long perSecond,
            long lost,
            List<String> failures,
            Duration longestGap,
            List<ProbeResult> withoutQuorum,
            long terms) {
        @Override
        public String toString() {
            return "%d writes (%d/s), %d lost, %d failed after a retry, longest gap %d ms, %d raft terms"
                    .formatted(acknowledged, perSecond, lost, failures.size(), longestGap.toMillis(), terms);
        }
    }

    public WriteLoad(EtcdSettings settings, int clients) throws InterruptedException {
        this.settings = settings;
        observer = new GrpcClients().connect(settings);
        firstTerm = written().header().raftTerm();
        for (int client = 0; client < clients; client++) {
            writers.add(new SteadyWriter(settings, prefix + client + "/", INTERVAL));
        }
        start = System.nanoTime();
        observing = Daemons.every(Duration.ofMillis(500), "count voters", this::countVoters);
    }

    private void countVoters() {
        try {
            if (probeWithoutQuorum(observer).isPresent()) {
                // a client waits for some seconds before it connects again to a member that was down
                try (EtcdClient fresh = new GrpcClients().connect(settings)) {
                    probeWithoutQuorum(fresh).ifPresent(withoutQuorum::add);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            observerFailures.add(e);
        }
    }

    private static Optional<ProbeResult> probeWithoutQuorum(EtcdClient client) throws InterruptedException {
        return Optional.of(ClusterProbe.probe(client, Duration.ofSeconds(10)))
                .filter(seen -> !(seen instanceof ClusterState state)
                        || answering(state) < state.votes().needed());
    }

    private static long answering(ClusterState state) {
        return state.members().stream()
                .filter(member -> member.votes() && member.status().isPresent())
                .count();
    }

    /** Stops writing, and reads what was written. */
    public Figures end() {
        assertThat(observerFailures).as("failures to count the voters").isEmpty();
        List<String> acknowledged =
                writers.stream().flatMap(writer -> writer.end().stream()).toList();
        long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
        RangeResponse written = written();
        return new Figures(
                acknowledged.size(),
                acknowledged.size() * 1000L / millis,
                IndependentClient.missing(settings, acknowledged).size(),
                writers.stream().flatMap(writer -> writer.failures().stream()).toList(),
                writers.stream()
                        .map(SteadyWriter::longestGap)
                        .max(Duration::compareTo)
                        .orElseThrow(),
                List.copyOf(withoutQuorum),
                written.header().raftTerm() - firstTerm);
    }

    private RangeResponse written() {
        return observer.keys()
                .range(RangeRequest.of(KeyRange.prefix(Bytes.of(prefix))).withKeysOnly(true));
    }

    @Override
    public void close() {
        observing.shutdownNow();
        writers.forEach(SteadyWriter::close);
        observer.close();
    }
}

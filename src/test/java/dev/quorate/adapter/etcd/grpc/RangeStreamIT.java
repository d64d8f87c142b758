package dev.quorate.adapter.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.FirstKeys;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ranges of 40 MB, more than is ever on its way at once, from members that stream them and from those that do not. */
final class RangeStreamIT {

    private static final int KEYS = 400;
    private static final RangeRequest ALL = RangeRequest.of(KeyRange.prefix(Bytes.of("bulk/")));
    private static final Polling POLLING = new Polling(Sleeper.real(), Duration.ofSeconds(30), Duration.ofMillis(50));

    private static EtcdCluster etcd;
    private EtcdClient client;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_7)
                .members(3)
                .with("--strict-reconfig-check=false")
                .start();
        fill(etcd);
    }

    @AfterAll
    static void stop() {
        if (etcd != null) {
            etcd.close();
        }
    }

    @BeforeEach
    void connect() {
        client = new GrpcClients().connect(etcd.settings());
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void isOneStreamAtOneRevision() {
        long streams = started();

        try (RangePages pages = client.keys().pages(ALL)) {
            Iterator<KeyValue> keys = pages.keyValues().iterator();
            keys.next();
            Bytes later = Bytes.of("bulk/later");
            client.keys().put(PutRequest.of(later, Bytes.EMPTY));
            client.keys().delete(new DeleteRequest(KeyRange.single(Bytes.of("bulk/399")), false));

            assertThat(names(keys)).hasSize(KEYS - 1).isSorted().last().isEqualTo("bulk/399");
            client.keys().put(PutRequest.of(Bytes.of("bulk/399"), Bytes.EMPTY));
            client.keys().delete(new DeleteRequest(KeyRange.single(later), false));
        }

        assertThat(started()).isEqualTo(streams + 1);
    }

    @Test
    void readsLargeValuesThatFollowSmallOnes() {
        KeyRange range = KeyRange.prefix(Bytes.of("mixed/"));
        for (int i = 100; i < 116; i++) {
            client.keys().put(PutRequest.of(Bytes.of("mixed/" + i), Bytes.wrap(new byte[i < 102 ? 1 : 1_000_000])));
        }

        try (RangePages pages = client.keys().pages(RangeRequest.of(range))) {
            assertThat(names(pages.keyValues().iterator()))
                    .hasSize(16)
                    .isSorted()
                    .doesNotHaveDuplicates();
            assertThat(pages.count()).isEqualTo(16);
            assertThat(pages.more()).isFalse();
        } finally {
            client.keys().delete(new DeleteRequest(range, false));
        }
    }

    @Test
    void honoursTheLimit() {
        try (RangePages pages = client.keys().pages(ALL.withLimit(200))) {
            assertThat(names(pages.keyValues().iterator())).hasSize(200).last().isEqualTo("bulk/199");
            assertThat(pages.more()).isTrue();
        }
    }

    @Test
    void beginsWithoutCountingTheRest() {
        FirstKeys first = client.keys().first(KeyRange.prefix(Bytes.of("bulk/")), 16);
        FirstKeys few = client.keys().first(KeyRange.prefix(Bytes.of("bulk/39")), 16);

        assertThat(first.keys()).hasSizeBetween(16, 40).isSorted().first().isEqualTo(Bytes.of("bulk/000"));
        assertThat(first.more()).isTrue();
        assertThat(first.known()).isLessThan(KEYS);
        assertThat(few).isEqualTo(new FirstKeys(few.keys(), false, 10));
    }

    @Test
    void goesOnAtAnotherMemberWhereItsOwnDies() {
        try (RangePages pages = client.keys().pages(ALL)) {
            Iterator<KeyValue> keys = pages.keyValues().iterator();
            keys.next();
            EtcdServer server = serverOf(pages.header().memberId());
            server.kill();
            try {
                assertThat(names(keys)).hasSize(KEYS - 1).isSorted().doesNotHaveDuplicates();
            } finally {
                server.start();
                server.awaitHealthy();
            }
        }
    }

    @Test
    void endsWhereItsReaderStops() throws InterruptedException {
        try (RangePages pages = client.keys().pages(ALL)) {
            pages.keyValues().iterator().next();
            assertThat(POLLING.until(() -> running() == 1)).isTrue();
        }

        assertThat(POLLING.until(() -> running() == 0)).isTrue();
    }

    @Test
    void endsWhenInterrupted() throws InterruptedException {
        try (RangePages pages = client.keys().pages(ALL)) {
            Iterator<KeyValue> keys = pages.keyValues().iterator();
            keys.next();
            etcd.servers().forEach(EtcdServer::freeze);
            Thread.currentThread().interrupt();

            assertThatThrownBy(() -> names(keys))
                    .isInstanceOfSatisfying(
                            Interruption.class,
                            thrown -> assertThat(thrown.failure().exitCode()).isEqualTo(ExitCode.INTERRUPTED));
        } finally {
            etcd.servers().forEach(EtcdServer::thaw);
        }
        assertThat(POLLING.until(() -> running() == 0)).isTrue();
    }

    @Test
    void saysThatItsRevisionWasCompactedMeanwhile() {
        try (RangePages pages = client.keys().pages(ALL)) {
            Iterator<KeyValue> keys = pages.keyValues().iterator();
            keys.next();
            long newest = client.keys()
                    .put(PutRequest.of(Bytes.of("else"), Bytes.EMPTY))
                    .header()
                    .revision();
            client.keys().compact(newest, true);

            assertThatThrownBy(() -> names(keys)).hasMessageContaining("(compacted up to " + newest + ")");
        }
    }

    /** A learner refuses streams, and reads only for those who do not ask for the newest. */
    @Test
    void doesWithoutAStreamAtALearner() throws InterruptedException {
        EtcdServer learner = etcd.joining("learner");
        long id = client.membership()
                .add(PeerUrls.parse(learner.peerUrl()), true)
                .member()
                .id();
        learner.start();
        Endpoint endpoint = new Endpoint("http://" + learner.authority());

        assertThat(POLLING.until(() -> read(endpoint) == KEYS)).isTrue();

        client.membership().remove(id);
    }

    @Test
    void doesWithoutAStreamAtOlderMembers() {
        try (EtcdCluster mixed = EtcdCluster.of(EtcdBinaries.V3_6)
                .members(2)
                .lastRuns(EtcdBinaries.V3_7)
                .start()) {
            fill(mixed);
            for (Endpoint endpoint : mixed.endpoints()) {
                try (EtcdClient one = new GrpcClients().connect(mixed.settings().withEndpoints(List.of(endpoint)));
                        RangePages pages = one.keys().pages(ALL)) {
                    assertThat(names(pages.keyValues().iterator()))
                            .hasSize(KEYS)
                            .isSorted();
                    assertThat(one.keys().first(KeyRange.all(), 16).more()).isTrue();
                }
            }
        }
    }

    private static int read(Endpoint endpoint) {
        try (EtcdClient one = new GrpcClients().connect(etcd.settings().withEndpoints(List.of(endpoint)));
                RangePages pages = one.keys().pages(ALL.withSerializable(true))) {
            return names(pages.keyValues().iterator()).size();
        } catch (OperatorException e) {
            return 0;
        }
    }

    private static void fill(EtcdCluster cluster) {
        try (EtcdClient client = new GrpcClients().connect(cluster.settings())) {
            Bytes value = Bytes.wrap(new byte[100_000]);
            for (int first = 0; first < KEYS; first += 10) {
                List<Operation> puts = IntStream.range(first, first + 10)
                        .<Operation>mapToObj(
                                i -> new Operation.Put(PutRequest.of(Bytes.of("bulk/%03d".formatted(i)), value)))
                        .toList();
                client.keys().transact(new TxnRequest(List.of(), puts, List.of()));
            }
        }
    }

    private static List<String> names(Iterator<KeyValue> keys) {
        List<String> names = new ArrayList<>();
        keys.forEachRemaining(one -> names.add(one.key().text()));
        return names;
    }

    private EtcdServer serverOf(long member) {
        return etcd.servers().stream()
                .filter(server -> client.membership().list(false).members().stream()
                        .anyMatch(one -> one.id() == member && one.name().equals(server.name())))
                .findFirst()
                .orElseThrow();
    }

    private long running() {
        return started() - counted("grpc_server_handled_total");
    }

    private long started() {
        return counted("grpc_server_started_total");
    }

    /** How many streams all members count. */
    private long counted(String metric) {
        Pattern streams = Pattern.compile("(?m)^" + metric + "\\{[^}]*grpc_method=\"RangeStream\"[^}]*} (\\d+)");
        long count = 0;
        for (Endpoint endpoint : etcd.endpoints()) {
            Matcher found = streams.matcher(client.metrics(endpoint));
            while (found.find()) {
                count += Long.parseLong(found.group(1));
            }
        }
        return count;
    }
}

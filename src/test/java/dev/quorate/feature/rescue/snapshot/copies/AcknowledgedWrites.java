package dev.quorate.feature.rescue.snapshot.copies;

import static dev.quorate.feature.rescue.snapshot.copies.RestoredEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Writes with jetcd until it is closed, and records what etcd has acknowledged. */
final class AcknowledgedWrites implements AutoCloseable {
    private static final int WRITERS = 3;

    private final Map<String, Long> revisions = new ConcurrentHashMap<>();
    private final Set<String> deleted = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
    private final Client client;

    AcknowledgedWrites(EtcdSettings settings, int valueSize) throws IOException {
        client = IndependentClient.connect(settings);
        for (int i = 0; i < WRITERS; i++) {
            String prefix = "/" + i + "/";
            threads.execute(() -> write(prefix, valueSize));
        }
    }

    /** As in Kubernetes, a transaction compares the revision of the write before. It is lost if a replay gets any revision wrong. */
    private void write(String prefix, int valueSize) {
        KV keys = client.getKVClient();
        for (int round = 0; !threads.isShutdown(); round++) {
            String key = prefix + round;
            try {
                long revision =
                        done(keys.put(bytes(key), bytes(key))).getHeader().getRevision();
                revisions.put(key, revision);
                var chained = done(keys.txn()
                        .If(new Cmp(bytes(key), Cmp.Op.EQUAL, CmpTarget.modRevision(revision)))
                        .Then(
                                Op.put(bytes(key + "/next"), bytes(key + "/next"), PutOption.DEFAULT),
                                Op.put(bytes("filler" + key), bytes("v".repeat(valueSize)), PutOption.DEFAULT))
                        .commit());
                revisions.put(key + "/next", chained.getHeader().getRevision());
                if (round % 3 == 0) {
                    revisions.remove(key);
                    done(keys.delete(bytes(key)));
                    deleted.add(key);
                }
            } catch (ExecutionException | TimeoutException _) {
                // It was not acknowledged.
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private static <T> T done(CompletableFuture<T> request)
            throws InterruptedException, ExecutionException, TimeoutException {
        return request.get(30, TimeUnit.SECONDS);
    }

    void awaitMore(int count) {
        int wanted = revisions.size() + count;
        Waits.await("more writes").until(() -> revisions.size() >= wanted);
    }

    void assertAllIn(Map<String, KeyValue> keys) {
        assertThat(revisions)
                .isNotEmpty()
                .allSatisfy((key, revision) -> assertThat(keys.get(key))
                        .as(key)
                        .isNotNull()
                        .extracting(KeyValue::getValue, KeyValue::getModRevision)
                        .containsExactly(bytes(key), revision));
        assertThat(deleted).noneMatch(keys::containsKey);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        client.close();
    }
}

package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.testing.etcd.IndependentClient;
import io.etcd.jetcd.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Writes new keys through each member, before, during and after a disaster, and records which were acknowledged. */
final class DrillWriter implements AutoCloseable {

    private static final int MAX_COUNT = 10_000;

    private final String prefix = "/written/" + UUID.randomUUID() + "/";
    private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch writing;
    private volatile boolean ended;
    private volatile Duration pause = Duration.ofMillis(100);

    /** @param member the one that acknowledged it */
    record Write(String key, String member, long clusterId, long revision) {}

    /** Returns when each of {@code members}, which are given by name, has acknowledged a write. */
    DrillWriter(Map<String, EtcdSettings> members) throws InterruptedException {
        writing = new CountDownLatch(members.size());
        members.forEach(
                (name, settings) -> threads.add(Thread.ofPlatform().daemon().start(() -> write(name, settings))));
        if (!writing.await(60, TimeUnit.SECONDS)) {
            close();
            throw new AssertionError("not every member acknowledges writes");
        }
    }

    private void write(String member, EtcdSettings settings) {
        try (IndependentClient client = new IndependentClient(settings)) {
            boolean first = true;
            for (int number = 0; number < MAX_COUNT && !ended; number++) {
                if (put(client, member, prefix + member + "/" + number + ";") && first) {
                    first = false;
                    writing.countDown();
                }
                LockSupport.parkNanos(pause.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean put(IndependentClient client, String member, String key) throws InterruptedException {
        try {
            Response.Header header = client.put(key, key);
            return acknowledged.add(new Write(key, member, header.getClusterId(), header.getRevision()));
        } catch (IOException e) {
            return false; // it may have been written or not
        }
    }

    /** Leaves more processor time to the repair. */
    void slowDown() {
        pause = Duration.ofMillis(500);
    }

    /** An extended regular expression for its keys, each of which is also its own value. */
    String keys() {
        return prefix + "[a-z0-9]+/[0-9]+;";
    }

    /** Stops writing, and returns the acknowledged writes, oldest first. */
    List<Write> end() throws InterruptedException {
        close();
        for (Thread thread : threads) {
            thread.join();
        }
        return List.copyOf(acknowledged);
    }

    @Override
    public void close() {
        ended = true;
        threads.forEach(Thread::interrupt);
    }
}

package dev.quorate.feature.rescue.disasters;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.testing.etcd.IndependentClient;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Watches all keys of the writers. Like etcd's own client it goes on after its last event when a connection fails, and tells nobody.
 * So the only error that counts is that its revision was compacted.
 */
final class Watcher implements Runnable {

    /** A member that hangs ends no connection. */
    private static final int SILENT_SECONDS = 8;

    private final Lab lab;
    private final int first;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private volatile long next = 1;
    private volatile boolean informed;

    /** @param first the position of the member that it tries first */
    Watcher(Lab lab, int first) {
        this.lab = lab;
        this.first = first;
    }

    @Override
    public void run() {
        List<String> members = lab.scenario().members();
        try {
            for (int turn = first; !informed; turn++) {
                String member = members.get(turn % members.size());
                if (Clients.listens(lab, member)) {
                    watchAt(member);
                }
                Thread.sleep(Clients.AFTER_FAILURE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void watchAt(String member) throws InterruptedException {
        var failed = new Semaphore(0);
        Watch.Listener listener = Watch.listener(this::take, error -> {
            if (error instanceof CompactedException) {
                inform();
            }
            failed.release();
        });
        WatchOption from =
                WatchOption.builder().isPrefix(true).withRevision(next).build();
        try (Client client = IndependentClient.connect(lab.client(member));
                var _ = client.getWatchClient().watch(Clients.bytes(Clients.PREFIX), from, listener)) {
            long before;
            do {
                before = next;
            } while (!failed.tryAcquire(SILENT_SECONDS, TimeUnit.SECONDS) && next != before);
        } catch (IOException e) {
            lab.transcript().add("a watcher cannot connect: " + e); // its certificate is being replaced
        }
    }

    private void take(WatchResponse response) {
        for (WatchEvent event : response.getEvents()) {
            seen.add(event.getKeyValue().getKey().toString(UTF_8));
            next = event.getKeyValue().getModRevision() + 1;
        }
    }

    /** It knows that it has to read everything again. */
    void inform() {
        informed = true;
    }

    boolean informed() {
        return informed;
    }

    boolean saw(String key) {
        return seen.contains(key);
    }
}

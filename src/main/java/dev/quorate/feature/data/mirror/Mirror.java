package dev.quorate.feature.data.mirror;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.base.concurrent.BoundedCalls;
import dev.quorate.format.kubernetes.KubeValue;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A single run of {@code make-mirror}: copies the keys, then follows the changes. */
final class Mirror {

    private static final int IN_FLIGHT = 16;
    private static final Duration TICK = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final MirrorRequest request;
    private final EtcdClient source;
    private final Destination destination;
    private final Progress progress;

    /**
     * @param count receives the number of keys and changes every 30 seconds
     * @param note receives messages about the progress
     */
    Mirror(
            MirrorRequest request,
            EtcdClient source,
            Destination destination,
            LongConsumer count,
            Consumer<String> note) {
        this.request = request;
        this.source = source;
        this.destination = destination;
        this.progress = new Progress(TICK, count, note);
    }

    /** Mirrors until it is interrupted or fails. Then reports the revision to continue from. */
    void run() throws InterruptedException {
        try {
            long revision = request.copies() ? copy() : request.revision() - 1;
            progress.copied(revision, request.copies());
            follow(revision + 1);
        } finally {
            progress.tellWhereToGoOn();
        }
    }

    /** Copies all keys as they were at one revision, and returns that revision. */
    private long copy() throws InterruptedException {
        Batch batch = new Batch(request.transactionSize());
        try (RangePages pages = source.keys().pages(RangeRequest.of(request.range()));
                BoundedCalls writes = new BoundedCalls(IN_FLIGHT)) {
            for (KeyValue one : pages.keyValues()) {
                Bytes key = request.renamed(one.key());
                boolean alone = KubeValue.needsOwnRevision(key, one.value());
                if (alone
                        || batch.fullFor((long) one.key().length() + one.value().length())) {
                    write(batch, writes);
                }
                batch.put(key, one.value());
                if (alone) {
                    write(batch, writes);
                }
            }
            write(batch, writes);
            writes.awaitAll();
            return pages.header().revision();
        }
    }

    private void write(Batch batch, BoundedCalls writes) throws InterruptedException {
        if (batch.isEmpty()) {
            return;
        }
        List<Operation> operations = batch.take();
        writes.begin(() -> {
            destination.apply(operations);
            progress.add(operations.size());
        });
        progress.tick();
    }

    private void follow(long revision) throws InterruptedException {
        WatchRequest watch = new WatchRequest(request.range(), revision, false, false);
        try (Changes changes = new Changes(source.watches(), watch)) {
            while (true) {
                apply(changes.next(POLL_INTERVAL));
                progress.tick();
            }
        }
    }

    /** Applies the changes of each revision in one transaction, as they were made, or in several if they do not fit. */
    private void apply(List<WatchEvent> events) throws InterruptedException {
        Batch batch = new Batch(request.transactionSize());
        long revision = 0;
        for (WatchEvent event : events) {
            long next = event.keyValue().modRevision();
            if (next > revision || batch.fullFor(size(event))) {
                write(batch);
                progress.reached(next > revision ? revision : 0);
            }
            revision = next;
            add(event, batch);
        }
        write(batch);
        progress.reached(revision);
    }

    private static long size(WatchEvent event) {
        return (long) event.keyValue().key().length() + event.keyValue().value().length();
    }

    private void add(WatchEvent event, Batch batch) {
        KeyValue changed = event.keyValue();
        switch (event.type()) {
            case PUT -> batch.put(request.renamed(changed.key()), changed.value());
            case DELETE -> batch.delete(request.renamed(changed.key()));
        }
    }

    private void write(Batch batch) throws InterruptedException {
        if (!batch.isEmpty()) {
            List<Operation> operations = batch.take();
            destination.apply(operations);
            progress.add(operations.size());
        }
    }
}

package dev.quorate.feature.data.lock;

import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches;
import dev.quorate.adapter.etcd.Watches.Watch;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Watches until a certain event occurs. */
final class WatchUntil {

    private final Watches watches;
    private final WatchRequest request;
    private final Predicate<WatchEvent> last;
    private final CompletableFuture<Watch> running = new CompletableFuture<>();

    /** @param last matches the event that ends the watch */
    WatchUntil(Watches watches, WatchRequest request, Predicate<WatchEvent> last) {
        this.watches = watches;
        this.request = request;
        this.last = last;
    }

    /** Waits for that event. Returns earlier if etcd ends the watch or {@code session} is lost. */
    void await(LeaseSession session) throws InterruptedException {
        session.onLoss(this::end);
        await(response -> {});
    }

    /** Passes every response to {@code listener}, up to the one with that event. */
    void await(Consumer<WatchResponse> listener) throws InterruptedException {
        Watch watch = watches.open(request, response -> {
            listener.accept(response);
            if (response.events().stream().anyMatch(last)) {
                end();
            }
        });
        try (watch) {
            running.complete(watch);
            watch.await();
        }
    }

    /** Closes the watch, possibly later: its first responses can arrive before {@code running} is set. */
    private void end() {
        var _ = running.thenAccept(Watch::close);
    }
}

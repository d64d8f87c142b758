package dev.quorate.feature.data.mirror;

import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches;
import dev.quorate.base.concurrent.BoundedCalls;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The changes of the source cluster, one watch response after another. A few responses are buffered; after that, the watch
 * waits until one is taken.
 */
final class Changes implements AutoCloseable {

    private static final int AHEAD = 16;

    private final LinkedBlockingQueue<WatchResponse> answers = new LinkedBlockingQueue<>(AHEAD);
    private final Watches.Watch watch;
    private final BoundedCalls end = new BoundedCalls(1);

    Changes(Watches watches, WatchRequest request) throws InterruptedException {
        watch = watches.open(request, this::arrived);
        end.begin(watch::await);
    }

    private void arrived(WatchResponse answer) {
        try {
            answers.put(answer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The next changes; empty if none arrive within {@code timeout}.
     *
     * @throws OperatorException if the watch has ended
     */
    List<WatchEvent> next(Duration timeout) throws InterruptedException {
        WatchResponse answer = answers.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (answer == null) {
            if (end.hasFailed()) {
                end.awaitAll();
            }
            return List.of();
        }
        if (answer.compactRevision() != 0) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcdserver: mvcc: required revision has been compacted (compacted up to "
                            + answer.compactRevision() + ")",
                    "the earlier changes are no longer available; start the mirror again without --rev (keys"
                            + " that were deleted in the meantime remain at the destination)");
        }
        if (answer.canceled()) {
            throw OperatorException.of(ExitCode.ERROR, "etcd cancelled the watch: " + answer.cancelReason());
        }
        return answer.events();
    }

    @Override
    public void close() {
        watch.close();
        end.close();
    }
}

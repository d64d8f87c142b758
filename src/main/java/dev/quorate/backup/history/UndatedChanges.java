package dev.quorate.backup.history;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.kernel.output.Quoting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Finds the changes of some keys among the revisions that may or may not be from before a time. Only a watch shows those that were undone again. */
record UndatedChanges(Watches watches, KeyRange range, RevisionEstimate estimate) {
    private static final int SHOWN = 20;
    private static final int MAX_KEY_LENGTH = 100;

    /** Older releases of etcd report progress before they have sent past events, so they are given this long first. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private static final int MAX_PROGRESS_REQUESTS = 10;

    /** @throws OperatorException if there are any, or if etcd does not say */
    void requireNone() throws InterruptedException {
        if (estimate.isExact()) {
            return;
        }
        List<String> changes = firstEvents().stream()
                .filter(event -> event.keyValue().modRevision() <= estimate.highest())
                .map(UndatedChanges::line)
                .limit(SHOWN + 1)
                .toList();
        if (!changes.isEmpty()) {
            throw estimate.refusal(":" + String.join("", changes.subList(0, Math.min(SHOWN, changes.size())))
                    + (changes.size() > SHOWN ? "\n  ... and more, which kv history lists" : ""));
        }
    }

    private static String line(WatchEvent event) {
        return "\n  revision %d: %s %s"
                .formatted(
                        event.keyValue().modRevision(),
                        event.type() == WatchEvent.Type.PUT ? "put" : "del",
                        Excerpt.of(Quoting.of(event.keyValue().key().unsafeArray()), MAX_KEY_LENGTH));
    }

    private List<WatchEvent> firstEvents() throws InterruptedException {
        BlockingQueue<WatchResponse> answers = new LinkedBlockingQueue<>();
        try (Watches.Watch watch =
                watches.open(new WatchRequest(range, estimate.revision() + 1, false, false), answers::add)) {
            for (int asked = 0; asked <= MAX_PROGRESS_REQUESTS; ) {
                WatchResponse answer = answers.poll(QUIET.toMillis(), TimeUnit.MILLISECONDS);
                if (answer == null) {
                    watch.requestProgress();
                    asked++;
                } else if (answer.canceled()) {
                    break;
                } else if (!answer.events().isEmpty() || (asked > 0 && !answer.created())) {
                    return answer.events();
                }
            }
        }
        throw estimate.refusal(", and etcd did not list their changes");
    }
}

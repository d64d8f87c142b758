package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.adapter.etcd.Watches.Watch;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.kernel.output.Quoting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Finds when an object was last deleted. Only a watch tells that, and etcd loads all values since the start of a watch into
 * memory, so the search is limited.
 */
record DeletionSearch(EtcdClient client, KubeRegistry now, WantedObject wanted) {
    /** In revisions. */
    static final long NEAR = 1_000;

    static final long FAR = 50_000;

    /** Longer than etcd waits to send past events: older releases report progress before them. */
    private static final Duration ASK_EVERY = Duration.ofMillis(250);

    private static final int MAX_QUESTIONS = 80;

    /**
     * The last revision before its deletion began, within {@code revisions}. A namespace is marked first, then emptied, and
     * deleted last.
     *
     * @throws OperatorException with the refusal {@code COMPACTED} if that revision is gone
     */
    Optional<Long> lastIntact(long revisions) throws InterruptedException {
        Optional<StoredObject> terminating = wanted.in(now).filter(StoredObject::isTerminating);
        if (terminating.isPresent()) {
            return beforeMark(
                    terminating.get().path(), terminating.get().stored().modRevision() - 1);
        }
        return lastDeletion(revisions).flatMap(key -> beforeMark(path(key), key.modRevision() - 1));
    }

    /** @throws OperatorException if it is missing; if it was deleted a moment ago, the hint names the revision that has it */
    KubeObject objectOrHint() throws InterruptedException {
        try {
            return wanted.read(now);
        } catch (OperatorException e) {
            throw now.revision() == 0 && e.failure().exitCode() == ExitCode.MISSING ? explained(e) : e;
        }
    }

    private OperatorException explained(OperatorException failure) throws InterruptedException {
        try {
            return lastIntact(NEAR)
                    .map(revision -> OperatorException.of(
                            ExitCode.MISSING,
                            Quoting.of(wanted.resource() + "/" + wanted.name()) + " not found: it was deleted",
                            "to see the object, add --rev %d; to restore it, run kube restore %s"
                                    .formatted(revision, wanted.words())))
                    .orElse(failure);
        } catch (OperatorException e) {
            failure.addSuppressed(e);
            return failure;
        }
    }

    private Optional<Long> beforeMark(String path, long start) {
        long revision = start;
        Optional<StoredObject> found = now.atRevision(revision).at(path);
        while (found.filter(StoredObject::isTerminating).isPresent()) {
            revision = found.get().stored().modRevision() - 1;
            found = now.atRevision(revision).at(path);
        }
        return found.isPresent() ? Optional.of(revision) : Optional.empty();
    }

    private Optional<KeyValue> lastDeletion(long revisions) throws InterruptedException {
        KeyRange range = wanted.isNamespace()
                ? KeyRange.single(Bytes.of(now.prefix() + StoredObject.namespacePath(wanted.name())))
                : KeyRange.prefix(Bytes.of(now.prefix()));
        long newest = client.keys()
                .range(RangeRequest.of(KeyRange.single(range.key()))
                        .withSerializable(true)
                        .withCountOnly(true))
                .header()
                .revision();
        return lastDeletion(new WatchRequest(range, Math.max(1, newest - revisions + 1), false, false, true), newest);
    }

    private Optional<KeyValue> lastDeletion(WatchRequest request, long newest) throws InterruptedException {
        if (request.startRevision() > newest) {
            return Optional.empty();
        }
        BlockingQueue<WatchResponse> answers = new LinkedBlockingQueue<>();
        Optional<KeyValue> last = Optional.empty();
        WatchResponse answer;
        try (Watch watch = client.watches().open(request, answers::add)) {
            do {
                answer = next(answers, watch);
                for (WatchEvent event : answer.events()) {
                    last = wanted.isAt(path(event.keyValue())) ? Optional.of(event.keyValue()) : last;
                }
            } while (!isLast(answer, newest));
        }
        if (answer.compactRevision() > 0) {
            return lastDeletion(request.withStartRevision(answer.compactRevision() + 1), newest);
        }
        if (answer.canceled()) {
            throw OperatorException.of(ExitCode.ERROR, "etcd cancelled the watch: " + answer.cancelReason());
        }
        return last;
    }

    private static boolean isLast(WatchResponse answer, long newest) {
        return answer.events().isEmpty()
                ? answer.canceled() || !answer.created()
                : answer.events().getLast().keyValue().modRevision() >= newest;
    }

    /** When there are no more events, etcd answers only if it is asked for its progress. */
    private static WatchResponse next(BlockingQueue<WatchResponse> answers, Watch watch) throws InterruptedException {
        for (int asked = 0; asked < MAX_QUESTIONS; asked++) {
            WatchResponse answer = answers.poll(ASK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
            if (answer != null) {
                return answer;
            }
            watch.requestProgress();
        }
        throw OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "timed out while reading the history from etcd",
                "specify the revision with --rev");
    }

    private String path(KeyValue key) {
        return key.key().word().substring(now.prefix().length());
    }
}

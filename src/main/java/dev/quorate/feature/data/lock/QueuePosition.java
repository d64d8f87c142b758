package dev.quorate.feature.data.lock;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Compare;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.OperationResponse;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import dev.quorate.adapter.etcd.UnexpectedResponse;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.Quoting;
import java.time.Duration;
import java.util.List;

/** A position in the queue for a lock or an election. Closing it leaves the queue. */
final class QueuePosition implements AutoCloseable {

    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(100);

    private final Queue queue;
    private final EtcdClient client;
    private final LeaseSession session;
    private final Bytes key;
    private final TxnResponse taken;
    private boolean left;

    private QueuePosition(Queue queue, EtcdClient client, LeaseSession session, Bytes key, TxnResponse taken) {
        this.queue = queue;
        this.client = client;
        this.session = session;
        this.key = key;
        this.taken = taken;
    }

    /** Joins the end of {@code queue}. */
    static QueuePosition take(Queue queue, EtcdClient client, LeaseSession session, String value) {
        Bytes key = queue.key(session.id());
        PutRequest put = PutRequest.of(key, Bytes.of(value)).withLease(session.id());
        var request = new TxnRequest(
                List.of(created(key, 0)),
                List.of(new Operation.Put(put), new Operation.Range(queue.first())),
                List.of());
        return new QueuePosition(queue, client, session, key, client.keys().transact(request));
    }

    private static Compare created(Bytes key, long revision) {
        return new Compare.OfNumber(key, Compare.Operator.EQUAL, Compare.NumberTarget.CREATE, revision);
    }

    Bytes key() {
        return key;
    }

    /**
     * Waits until all earlier keys in the queue are gone.
     *
     * @return the key of this position at that time
     * @throws dev.quorate.base.failure.OperatorException if the session was lost in the meantime
     */
    RangeResponse awaitTurn(Invocation invocation) throws InterruptedException {
        if (!first()) {
            if (invocation.interactive()) {
                invocation.note(queue.name() + " is held by another client; waiting (press Ctrl-C to cancel)");
            }
            queue.awaitEmptyBefore(takenAt(), client, session);
        }
        return probe();
    }

    /** Makes the session count as lost once this key is gone: the next client then has its turn, even if the lease is alive. */
    void watchKey() {
        session.start(() -> {
            awaitDeletion();
            return OperatorException.of(
                    ExitCode.ERROR,
                    "session expired: its lease was revoked, or its key " + key.word() + " was deleted",
                    "to see who has taken over, run get " + Quoting.of(queue.name() + "/") + " --prefix");
        });
    }

    private void awaitDeletion() throws InterruptedException {
        while (true) {
            try {
                RangeResponse now = client.keys().range(RangeRequest.of(KeyRange.single(key)));
                if (now.keyValues().stream().noneMatch(own -> own.createRevision() == takenAt())) {
                    return;
                }
                var request =
                        new WatchRequest(KeyRange.single(key), now.header().revision() + 1, false, false);
                new WatchUntil(client.watches(), request, ElectionObserver::isDeletion).await(_ -> {});
            } catch (OperatorException e) {
                // If the cluster stays unreachable, the lease runs out.
                Tolerated.failure("watch " + key.word(), e);
            }
            Sleeper.real().sleep(BETWEEN_CHECKS);
        }
    }

    /** The revision at which this position was created. */
    long takenAt() {
        return taken.header().revision();
    }

    /** Whether the queue was empty before. */
    boolean first() {
        if (taken.responses().isEmpty()
                || !(taken.responses().getLast() instanceof OperationResponse.Range oldest)
                || oldest.response().keyValues().isEmpty()) {
            throw UnexpectedResponse.of(
                    "a response to a lock or election request that does not identify the first client in the queue");
        }
        return oldest.response().keyValues().getFirst().key().equals(key);
    }

    private RangeResponse probe() {
        RangeResponse now = client.keys().range(RangeRequest.of(KeyRange.single(key)));
        if (now.keyValues().isEmpty()) {
            throw session.expired();
        }
        return now;
    }

    @Override
    public void close() {
        if (left || session.loss().isPresent()) {
            return;
        }
        left = true;
        Keys keys = client.keys();
        var delete = new Operation.Delete(new DeleteRequest(KeyRange.single(key), false));
        keys.transact(new TxnRequest(List.of(created(key, takenAt())), List.of(delete), List.of()));
    }
}

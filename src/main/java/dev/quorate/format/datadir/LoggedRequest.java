package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What an entry of the log asks etcd to do. The log does not say whether the request succeeded, nor which branch a transaction
 * took. The field numbers are those of {@code raft_internal.proto} and {@code rpc.proto}.
 */
final class LoggedRequest {
    private static final int NORMAL = 0;
    private static final int PUT = 4;
    private static final int DELETE = 5;
    private static final int TRANSACTION = 6;
    private static final int COMPACTION = 7;
    private static final int REVOKE = 9;
    private static final int ALARM = 10;

    /** The field that every request of the v3 API has. */
    private static final int HEADER = 100;

    private static final int AUTH_DISABLE = 1011;

    /** From here on, the fields set the version of the cluster and the attributes of members. */
    private static final int CLUSTER_VERSION = 1300;

    private final StoredMessage request;
    private final List<StoredMessage> puts = new ArrayList<>();
    private final List<KeyRange> deletions = new ArrayList<>();

    private LoggedRequest(StoredMessage request) {
        this.request = request;
    }

    /** Empty for an entry that changes the members or has no data. */
    static Optional<LoggedRequest> of(StoredMessage entry) throws DamagedException {
        if (entry.number(1) != NORMAL || entry.all(4).isEmpty()) {
            return Optional.empty();
        }
        var logged = new LoggedRequest(StoredMessage.of(entry.all(4).getLast()));
        if (logged.isFromClient()) {
            logged.collectOperations();
        }
        return Optional.of(logged);
    }

    private void collectOperations() throws DamagedException {
        add(request.all(PUT), request.all(DELETE));
        Deque<Slice> transactions = new ArrayDeque<>(request.all(TRANSACTION));
        while (!transactions.isEmpty()) {
            StoredMessage transaction = StoredMessage.of(transactions.pop());
            for (List<Slice> branch : List.of(transaction.all(2), transaction.all(3))) {
                for (Slice each : branch) {
                    StoredMessage operation = StoredMessage.of(each);
                    add(operation.all(2), operation.all(3));
                    transactions.addAll(operation.all(4));
                }
            }
        }
    }

    private void add(List<Slice> morePuts, List<Slice> moreDeletions) throws DamagedException {
        for (Slice put : morePuts) {
            puts.add(StoredMessage.of(put));
        }
        for (Slice each : moreDeletions) {
            StoredMessage deletion = StoredMessage.of(each);
            deletions.add(KeyRange.between(deletion.bytes(1), deletion.bytes(2)));
        }
    }

    /** Whether it belongs to the v3 API, and so means the same in a cluster with other members. */
    boolean isFromClient() {
        Set<Integer> fields = request.fields();
        return fields.contains(HEADER) && fields.stream().allMatch(field -> field < CLUSTER_VERSION);
    }

    boolean mayPut() {
        return !puts.isEmpty();
    }

    boolean mayWrite() {
        return mayPut() || !deletions.isEmpty() || has(REVOKE);
    }

    /** Whether it is a put without a lease or an ignored field. Only authentication and alarms can refuse that. */
    boolean isPlainPut() {
        return has(PUT)
                && mayPut()
                && IntStream.of(3, 5, 6).allMatch(field -> puts.getFirst().number(field) == 0);
    }

    /** Whether requests before it may have been refused. */
    boolean mayEndRefusals() {
        return has(ALARM) || has(AUTH_DISABLE);
    }

    boolean compacts(long revision) throws DamagedException {
        return has(COMPACTION)
                && StoredMessage.of(request.all(COMPACTION).getLast()).number(1) == revision;
    }

    boolean mayCause(NewestChanges.Change change) {
        if (change.value().isEmpty()) {
            return has(REVOKE) || deletions.stream().anyMatch(range -> range.contains(change.key()));
        }
        return puts.stream()
                .filter(put -> put.bytes(1).equals(change.key()))
                .anyMatch(put -> put.number(5) != 0
                        || NewestChanges.fingerprint(put.all(2))
                                == change.value().getAsLong());
    }

    /** The version that it gives the cluster. Before 3.6, that is a request of the v2 API. */
    Optional<EtcdVersion> clusterVersion() throws DamagedException {
        if (has(CLUSTER_VERSION)) {
            return EtcdVersion.parse(
                    StoredMessage.of(request.all(CLUSTER_VERSION).getLast())
                            .bytes(1)
                            .text());
        }
        return !has(HEADER) && request.bytes(3).text().equals("/0/version")
                ? EtcdVersion.parse(request.bytes(4).text())
                : Optional.empty();
    }

    private boolean has(int field) {
        return !request.all(field).isEmpty();
    }
}

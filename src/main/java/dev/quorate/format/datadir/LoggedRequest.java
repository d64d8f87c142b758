package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.datadir.LoggedWrites.Guarantee;
import dev.quorate.format.store.StoredMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
    private static final int GRANT = 8;
    private static final int REVOKE = 9;
    private static final int ALARM = 10;

    /** The field that every request of the v3 API has. */
    private static final int HEADER = 100;

    private static final int AUTH_ENABLE = 1000;
    private static final int AUTH_DISABLE = 1011;

    /** From here on, the fields set the version of the cluster and the attributes of members. */
    private static final int CLUSTER_VERSION = 1300;

    private static final int EQUAL = 0;
    private static final int MOD_REVISION = 2;
    private static final int RANGE_END = 64;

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
        return Optional.of(ofRequest(StoredMessage.of(entry.all(4).getLast())));
    }

    static LoggedRequest ofRequest(StoredMessage request) throws DamagedException {
        var logged = new LoggedRequest(request);
        if (logged.isFromClient()) {
            logged.collectOperations();
        }
        return logged;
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
        return mayPut() || mayDelete();
    }

    boolean mayDelete() {
        return !deletions.isEmpty() || has(REVOKE);
    }

    boolean revokes() {
        return has(REVOKE);
    }

    /** Those of all branches. */
    List<KeyRange> deletions() {
        return deletions;
    }

    /** The puts of all branches; those for a successful comparison come first. */
    List<StoredMessage> puts() {
        return puts;
    }

    /** Whether it is a put without a lease or an ignored field. Only authentication and alarms can refuse that. */
    boolean isPlainPut() {
        return has(PUT) && mayPut() && isPlain(puts.getFirst());
    }

    private static boolean isPlain(StoredMessage put) {
        return IntStream.of(3, 5, 6).allMatch(field -> put.number(field) == 0);
    }

    /** What a request does for certain if its condition holds, unless an alarm or authentication refuses it. */
    record Outcome(Guarantee condition, List<Bytes> puts, List<KeyRange> deletions) {}

    /** The condition of its {@link #outcome}, if that has a put. */
    Optional<Guarantee> guarantee() throws DamagedException {
        return outcome().filter(outcome -> !outcome.puts().isEmpty()).map(Outcome::condition);
    }

    /**
     * Empty unless it is a plain put, a deletion, or a transaction of those that compares at most one revision. Even a read can fail a
     * transaction, if its revision is compacted.
     */
    Optional<Outcome> outcome() throws DamagedException {
        StoredMessage transaction = message(TRANSACTION);
        int putCount = request.all(PUT).size();
        int deletionCount = request.all(DELETE).size();
        for (Slice each : transaction.all(2)) {
            StoredMessage operation = StoredMessage.of(each);
            if (operation.all(2).isEmpty() && operation.all(3).isEmpty()) {
                return Optional.empty();
            }
            putCount += operation.all(2).size();
            deletionCount += operation.all(3).size();
        }
        List<StoredMessage> made = puts.subList(0, putCount);
        List<KeyRange> deleted = deletions.subList(0, deletionCount);
        List<Slice> comparisons = transaction.all(1);
        if (comparisons.size() > 1 || !made.stream().allMatch(LoggedRequest::isPlain)) {
            return Optional.empty();
        }
        Optional<Guarantee> condition = comparisons.isEmpty()
                ? Optional.of(new Guarantee(0, Guarantee.ALWAYS))
                : condition(StoredMessage.of(comparisons.getFirst()));
        return condition.map(known ->
                new Outcome(known, made.stream().map(put -> put.bytes(1)).toList(), deleted));
    }

    /** A version or a creation revision of 0 means the same as that modification revision: the key does not exist. */
    private static Optional<Guarantee> condition(StoredMessage comparison) {
        long target = comparison.number(2);
        boolean known = comparison.number(1) == EQUAL
                && comparison.slice(RANGE_END).length() == 0
                && comparison.number(6) >= 0
                && (target == MOD_REVISION
                        || (target < MOD_REVISION && comparison.number(4) == 0 && comparison.number(5) == 0));
        long revision = target == MOD_REVISION ? comparison.number(6) : 0;
        return known ? Optional.of(new Guarantee(comparison.slice(3).fingerprint(), revision)) : Optional.empty();
    }

    /** A log has many requests of few users, so they share their names. */
    LoggedSender sender(long index) throws DamagedException {
        StoredMessage header = message(HEADER);
        return new LoggedSender(index, header.bytes(2).text().intern(), header.number(3));
    }

    /** Empty unless it changes a lease, a user or a role. */
    Optional<LoggedFact> fact(LoggedSender sender) throws DamagedException {
        for (int kind : request.fields()) {
            if (kind == GRANT || kind == REVOKE || kind > AUTH_DISABLE) {
                return LoggedFact.of(sender, kind, message(kind));
            }
        }
        return Optional.empty();
    }

    /** Reading the alarms is a request in the log, too. */
    boolean changesAlarm() throws DamagedException {
        return has(ALARM) && message(ALARM).number(1) != 0;
    }

    boolean enablesAuthentication() {
        return has(AUTH_ENABLE);
    }

    boolean disablesAuthentication() {
        return has(AUTH_DISABLE);
    }

    /** Whether requests before it may have been refused. */
    boolean mayEndRefusals() {
        return has(ALARM) || has(AUTH_DISABLE);
    }

    /** The revision at which it compacts. */
    OptionalLong compaction() throws DamagedException {
        return has(COMPACTION) ? OptionalLong.of(message(COMPACTION).number(1)) : OptionalLong.empty();
    }

    boolean mayCause(NewestChanges.Change change) {
        if (change.value().isEmpty()) {
            return has(REVOKE) || deletions.stream().anyMatch(range -> range.contains(change.key()));
        }
        return puts.stream()
                .filter(put -> put.bytes(1).equals(change.key()))
                .anyMatch(put -> put.number(5) != 0
                        || put.slice(2).fingerprint() == change.value().getAsLong());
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

    private StoredMessage message(int field) throws DamagedException {
        return StoredMessage.of(request.slice(field));
    }

    private boolean has(int field) {
        return !request.all(field).isEmpty();
    }
}

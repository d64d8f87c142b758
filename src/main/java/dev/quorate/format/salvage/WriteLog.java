package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.datadir.LogEntries;
import dev.quorate.format.datadir.LoggedSender;
import dev.quorate.format.datadir.LoggedState;
import dev.quorate.format.store.StoredMessage;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The requests of a write-ahead log, as far as they have no gap. The field numbers are those of {@code raft_internal.proto}. */
public final class WriteLog {
    private static final int HEADER = 100;
    private static final int ALARM = 10;
    private static final int AUTH_ENABLE = 1000;
    private static final int AUTH_DISABLE = 1011;
    private static final Set<Integer> ACCESS_CHANGES =
            Set.of(AUTH_ENABLE, AUTH_DISABLE, 1100, 1101, 1103, 1104, 1105, 1200, 1201, 1203, 1204);
    private static final int MAX_DEPTH = 100;

    /** Each is compared with the whole database. */
    private static final int MAX_EARLIER = 4;

    private final FileChannel values;
    private final LogEntries entries;
    private final OutputStream appended;
    private final List<IndexedWrite> writes = new ArrayList<>();
    private final Map<KeyAndValue, Integer> puts = new HashMap<>();

    /** Empty where the puts of a key have different values of one length. Filled when it is first needed. */
    private final Map<KeyAndLength, Optional<ValueLocation>> byLength = new HashMap<>();

    private final Set<Bytes> keptValues = new HashSet<>();
    private final NavigableSet<Long> accessChanges = new TreeSet<>();
    private final LoggedState state = new LoggedState();
    private final List<WriteLog> earlier = new ArrayList<>();
    private long accessRevision;
    private long valuesEnd;
    private long first;
    private long last;
    private long enabled;
    private long disabled;
    private long compaction;
    private boolean alarms;

    record IndexedWrite(LoggedSender sender, LoggedWrite write) {

        long index() {
            return sender.index();
        }
    }

    private record KeyAndValue(Bytes key, long fingerprint) {}

    private record KeyAndLength(Bytes key, int length) {}

    /**
     * @param values an empty file, in which the values are kept
     * @param entries has the terms of the entries
     */
    public WriteLog(FileChannel values, LogEntries entries) {
        this.entries = entries;
        this.values = values;
        this.appended = new BufferedOutputStream(Channels.newOutputStream(values), 1 << 18);
    }

    /** Takes the entries in order. After a gap, those before it are only kept as {@link #earlier}. */
    public void add(long index, Optional<StoredMessage> request) throws IOException, DamagedException {
        if (first == 0 || index != last + 1) {
            setAside();
            first = index;
            writes.clear();
            puts.clear();
        }
        if (request.isPresent() && request.get().fields().contains(HEADER)) {
            add(index, request.get());
        }
        last = index;
    }

    private void setAside() {
        if (!writes.isEmpty()) {
            var part = new WriteLog(values, entries);
            writes.forEach(each -> part.add(each.sender(), each.write()));
            part.first = first;
            part.last = last;
            earlier.add(part);
            earlier.sort(Comparator.comparingInt(each -> -each.writes.size()));
            earlier.subList(Math.min(MAX_EARLIER, earlier.size()), earlier.size())
                    .clear();
        }
    }

    private void add(long index, StoredMessage request) throws IOException, DamagedException {
        int kind = request.fields().stream()
                .filter(field ->
                        field > 2 && field != HEADER && !request.all(field).isEmpty())
                .findFirst()
                .orElse(HEADER);
        if (kind == HEADER) {
            return;
        }
        StoredMessage body = StoredMessage.of(request.all(kind).getLast());
        LoggedSender sender = state.add(index, request);
        accessRevision = Math.max(accessRevision, sender.accessRevision());
        switch (kind) {
            case 4, 5, 6 -> add(sender, operation(kind - 2, body, 0));
            case 7 ->
                compaction = Math.max(compaction, body.number(1) < FoundChange.HIGHEST_REVISION ? body.number(1) : 0);
            case 8 -> {
                if (body.number(1) <= LoggedState.MAX_TTL) {
                    add(sender, new LoggedWrite.GrantLease(body.number(2), body.number(1)));
                }
            }
            case 9 -> add(sender, new LoggedWrite.RevokeLease(body.number(1)));
            case ALARM -> alarms |= body.number(1) != 0;
            case AUTH_ENABLE -> enabled = index;
            case AUTH_DISABLE -> disabled = index;
            default -> {}
        }
        if (ACCESS_CHANGES.contains(kind)) {
            accessChanges.add(index);
        }
    }

    private void add(LoggedSender sender, LoggedWrite write) {
        int position = writes.size();
        writes.add(new IndexedWrite(sender, write));
        write.parts().forEach(part -> {
            if (part instanceof LoggedWrite.PutKey put && put.keepsValue()) {
                keptValues.add(put.key());
            } else if (part instanceof LoggedWrite.PutKey put) {
                puts.merge(
                        new KeyAndValue(put.key(), put.value().fingerprint()),
                        position,
                        (one, other) -> one.equals(other) ? one : -1);
            }
        });
    }

    /** @param kind the field of {@code RequestOp} */
    private LoggedWrite operation(int kind, StoredMessage body, int depth) throws IOException, DamagedException {
        if (depth > MAX_DEPTH) {
            throw new DamagedException("has a transaction that is nested too deeply");
        }
        return switch (kind) {
            case 1 -> new LoggedWrite.ReadAtRevision();
            case 2 ->
                new LoggedWrite.PutKey(
                        body.bytes(1), keep(body.slice(2)), body.number(3), body.number(5) != 0, body.number(6) != 0);
            case 3 -> new LoggedWrite.DeleteKeys(KeyRange.between(body.bytes(1), body.bytes(2)));
            default ->
                new LoggedWrite.Branches(tests(body.all(1)), branch(body.all(2), depth), branch(body.all(3), depth));
        };
    }

    private List<LoggedWrite> branch(List<Slice> operations, int depth) throws IOException, DamagedException {
        List<LoggedWrite> branch = new ArrayList<>();
        for (Slice each : operations) {
            StoredMessage operation = StoredMessage.of(each);
            for (int kind = 1; kind <= 4; kind++) {
                for (Slice part : operation.all(kind)) {
                    StoredMessage body = StoredMessage.of(part);
                    if (kind != 1 || body.number(4) > 0) {
                        branch.add(operation(kind, body, depth + 1));
                    }
                }
            }
        }
        return List.copyOf(branch);
    }

    private static List<LoggedWrite.KeyTest> tests(List<Slice> compares) throws DamagedException {
        List<LoggedWrite.KeyTest> tests = new ArrayList<>();
        for (Slice each : compares) {
            StoredMessage test = StoredMessage.of(each);
            int target = (int) test.number(2);
            tests.add(new LoggedWrite.KeyTest(
                    KeyRange.between(test.bytes(3), test.bytes(64)),
                    target,
                    (int) test.number(1),
                    test.number(4 + target),
                    test.bytes(7)));
        }
        return List.copyOf(tests);
    }

    private ValueLocation keep(Slice value) throws IOException {
        var location = ValueLocation.of(values, valuesEnd, value);
        appended.write(value.page(), value.offset(), value.length());
        valuesEnd += value.length();
        return location;
    }

    /** Makes the values readable, after the last entry. */
    void flush() throws IOException {
        appended.flush();
    }

    List<IndexedWrite> writes() {
        return writes;
    }

    /** The position among the writes of the only one that puts this key with this value; -1 if there are none or several. */
    int sourceOf(FoundChange change) {
        return puts.getOrDefault(new KeyAndValue(change.key(), change.fingerprint()), -1);
    }

    /** If it is false for a revision that the log covers, the entry is damaged. */
    boolean mayHaveWritten(FoundChange change) {
        return change.isDeletion()
                || keptValues.contains(change.key())
                || puts.containsKey(new KeyAndValue(change.key(), change.fingerprint()));
    }

    /** The value of the puts with the key of {@code change} and the length of its value; empty if there are none, or they differ. */
    Optional<ValueLocation> onlyValueLike(FoundChange change) {
        if (byLength.isEmpty()) {
            writes.stream().flatMap(each -> each.write().parts()).forEach(this::addByLength);
        }
        return Optional.ofNullable(change.value())
                .flatMap(value ->
                        byLength.getOrDefault(new KeyAndLength(change.key(), value.length()), Optional.empty()));
    }

    private void addByLength(LoggedWrite part) {
        if (part instanceof LoggedWrite.PutKey put) {
            byLength.merge(
                    new KeyAndLength(put.key(), put.value().length()),
                    Optional.of(put.value()),
                    (known, _) -> known.filter(
                            value -> value.fingerprint() == put.value().fingerprint()));
        }
    }

    /** Whether it has every entry after {@code index}, and does not end before it. */
    boolean continues(long index) {
        return first != 0 && first <= index + 1 && index <= last;
    }

    /** Whether {@code directory} has followed a later leader, so that the last entries of this log were never committed. */
    boolean isSupersededBy(BucketDirectory directory) {
        return entries.areSupersededBy(directory.cluster());
    }

    /** Whether some put takes its value from {@code key}, so that a value does not tell which write has stored it. */
    boolean repeatsValueOf(Bytes key) {
        return keptValues.contains(key);
    }

    /** The highest revision at which a client has asked for a compaction. */
    long highestCompaction() {
        return compaction;
    }

    public long lastIndex() {
        return last;
    }

    /** Whether authentication or an alarm may have made etcd refuse requests, even if the database has neither. */
    boolean hasRefusals() {
        return alarms || enabled != 0 || disabled != 0;
    }

    boolean enablesAuthenticationAfter(long index) {
        return enabled > Math.max(index, disabled);
    }

    boolean disablesAuthenticationAfter(long index) {
        return disabled > index;
    }

    /** The number of requests between two indexes that change users, roles or the state of authentication. */
    int accessChanges(long after, long upTo) {
        return accessChanges.subSet(after, false, upTo, true).size();
    }

    /** The writes of the longest parts before a gap. */
    List<WriteLog> earlier() {
        return earlier;
    }

    /** What is certain at its end. It must continue {@code directory}. */
    LoggedState.Proof proof(BucketDirectory directory) {
        long revision = directory.accessRevision() + accessChanges(directory.index(), Long.MAX_VALUE);
        return state.proof(
                directory.cluster(),
                revision,
                index -> index >= first && (index <= directory.index() || !alarms),
                false);
    }

    /** Whether the cluster has ever had a user or a role, as far as its requests show. Their revision begins at 1. */
    boolean showsUsers() {
        return accessRevision > 1 || !accessChanges.isEmpty();
    }
}

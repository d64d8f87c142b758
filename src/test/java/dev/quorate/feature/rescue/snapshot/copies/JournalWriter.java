package dev.quorate.feature.rescue.snapshot.copies;

import static dev.quorate.feature.rescue.snapshot.copies.RestoredEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.CompactOption;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.PutOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes as an API server does, with some requests of other shapes, and keeps a journal of what etcd has acknowledged. */
final class JournalWriter {
    private static final List<String> KINDS = List.of("pods", "secrets", "configmaps", "events");

    private final SplittableRandom random;
    private final NavigableMap<String, Written> journal = new TreeMap<>();
    private final List<Long> leases = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final Set<String> retries = new TreeSet<>();
    private Client client;
    private long revision;
    private int values;

    record Written(String value, long revision, long lease) {}

    JournalWriter(long seed) {
        this.random = new SplittableRandom(seed);
    }

    void use(Client other) {
        client = other;
    }

    Map<String, Written> journal() {
        return journal;
    }

    List<Long> leases() {
        return leases;
    }

    /** The marks of the values that were written after etcd had refused another. */
    Set<String> retries() {
        return retries;
    }

    String nextMark() {
        return "#%06d#".formatted(values);
    }

    /** Many keys in few transactions. */
    void fill(int transactions) throws Exception {
        for (int count = 0; count < transactions; count++) {
            Map<String, String> puts = new TreeMap<>();
            for (int size = random.nextInt(1, 8); size > 0; size--) {
                puts.put(newName(), value());
            }
            write(List.of(), puts, 0, List.of());
        }
    }

    void writeAny(int count) throws Exception {
        for (int each = 0; each < count; each++) {
            writeAny();
        }
    }

    /** A fifth of the keys gets most of the writes. */
    private void writeAny() throws Exception {
        String key = names.get(names.size() - 1 - random.nextInt(names.size() / (random.nextInt(4) == 0 ? 1 : 5)));
        List<Cmp> unchanged = List.of(unchanged(key));
        int kind = random.nextInt(100);
        if (kind < 3) {
            retryAfterMissingLease();
        } else if (kind < 9) {
            writeNested();
        } else if (kind < 50) {
            write(unchanged, Map.of(key, value()), 0, List.of());
        } else if (kind < 58) {
            write(List.of(modified(key, 1)), Map.of(key, value()), 0, List.of());
        } else if (kind < 68) {
            write(unchanged, Map.of(), 0, List.of(key));
        } else if (kind < 76) {
            String value = value();
            revision = done(kv().put(bytes(key), bytes(value))).getHeader().getRevision();
            journal.put(key, new Written(value, revision, 0));
        } else if (kind < 82) {
            String first = newName();
            write(unchanged, Map.of(first, value(), newName(), value()), 0, List.of(key));
        } else if (kind < 84) {
            deletePrefix(key.substring(0, key.length() - 1));
        } else if (kind < 94 && !leases.isEmpty()) {
            String name = newName();
            write(
                    List.of(modified(name, 0)),
                    Map.of(name, value()),
                    leases.get(random.nextInt(leases.size())),
                    List.of());
        } else {
            changeLeases(kind < 98);
        }
    }

    void changeLeases(boolean grant) throws Exception {
        if (grant || leases.isEmpty()) {
            leases.add(done(client.getLeaseClient().grant(100_000)).getID());
        } else {
            long lease = leases.remove(random.nextInt(leases.size()));
            done(client.getLeaseClient().revoke(lease));
            journal.values().removeIf(written -> written.lease() == lease);
        }
    }

    void deleteAny() throws Exception {
        String key = List.copyOf(journal.keySet()).get(random.nextInt(journal.size()));
        write(random.nextBoolean() ? List.of(unchanged(key)) : List.of(), Map.of(), 0, List.of(key));
    }

    private void deletePrefix(String prefix) throws Exception {
        done(kv().delete(bytes(prefix), DeleteOption.builder().isPrefix(true).build()));
        journal.keySet().removeIf(key -> key.startsWith(prefix));
    }

    /** Makes etcd refuse a write of a key. */
    interface Refusal {
        void of(String key) throws Exception;
    }

    /** Writes a new key or an old one, with the condition under which {@code refusal} has failed. */
    void retryAfter(Refusal refusal) throws Exception {
        String key = random.nextBoolean() ? newName() : names.get(random.nextInt(names.size()));
        refusal.of(key);
        retries.add(nextMark());
        write(List.of(unchanged(key)), Map.of(key, value(500)), 0, List.of());
    }

    void retryAfterMissingLease() throws Exception {
        retryAfter(key -> refuse(client, key, random.nextInt(1, 1000)));
    }

    /**
     * Sends a write that must fail although its condition holds. A read of a future revision would do that too, but only on the member
     * that answers: etcd skips the read on the others, and applies the write there.
     */
    void refuse(Client sender, String key, long lease) {
        Op put = Op.put(
                bytes(key),
                bytes(value(500)),
                PutOption.builder().withLeaseId(lease).build());
        assertThat(sender.getKVClient().txn().If(unchanged(key)).Then(put).commit())
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableOfType(ExecutionException.class);
    }

    private Cmp unchanged(String key) {
        return modified(key, journal.containsKey(key) ? journal.get(key).revision() : 0);
    }

    /** A request, and what it does to the journal. A transaction takes its response from those of its branch. */
    private record Operation(Op request, Consumer<Iterator<TxnResponse>> effect) {}

    /** Its keys come after all others, so that it can delete all from one of them on. */
    private void writeNested() throws Exception {
        Operation nested = transaction(2);
        try {
            TxnResponse response = done(kv().txn().Then(nested.request()).commit());
            revision = response.getHeader().getRevision();
            nested.effect().accept(response.getTxnResponses().iterator());
        } catch (ExecutionException e) {
            assertThat(e).hasMessageContaining("duplicate key");
        }
    }

    private Operation transaction(int depth) {
        List<Operation> success = Stream.generate(() -> operation(depth))
                .limit(random.nextInt(1, 4))
                .toList();
        List<Operation> failure =
                Stream.generate(() -> operation(depth)).limit(random.nextInt(3)).toList();
        Cmp[] test = {
            new Cmp(bytes(nestedKey()), random.nextBoolean() ? Cmp.Op.LESS : Cmp.Op.GREATER, CmpTarget.version(1))
        };
        return new Operation(Op.txn(test, requests(success), requests(failure)), responses -> {
            TxnResponse own = responses.next();
            Iterator<TxnResponse> inner = own.getTxnResponses().iterator();
            (own.isSucceeded() ? success : failure)
                    .forEach(each -> each.effect().accept(inner));
        });
    }

    private Operation operation(int depth) {
        String key = nestedKey();
        int kind = random.nextInt(depth > 0 ? 6 : 4);
        if (kind == 0) {
            DeleteOption rest = DeleteOption.builder().withRange(bytes("\0")).build();
            return new Operation(
                    Op.delete(bytes(key), rest), _ -> journal.tailMap(key).clear());
        }
        if (kind < 4) {
            String value = value(200);
            return new Operation(
                    Op.put(bytes(key), bytes(value), PutOption.DEFAULT),
                    _ -> journal.put(key, new Written(value, revision, 0)));
        }
        return transaction(depth - 1);
    }

    private static Op[] requests(List<Operation> operations) {
        return operations.stream().map(Operation::request).toArray(Op[]::new);
    }

    private String nestedKey() {
        return "/zone/" + random.nextInt(10, 40);
    }

    /** A value that needs overflow pages. */
    void writeLarge() throws Exception {
        write(List.of(), Map.of(newName(), value(14_000)), 0, List.of());
    }

    /** Makes the log grow, and not the database. */
    void failWith(int size) throws Exception {
        write(List.of(modified("/never", 1)), Map.of("/never", "x".repeat(size)), 0, List.of());
    }

    void compact(int behind) throws Exception {
        done(kv().compact(
                        revision - behind,
                        CompactOption.builder().withCompactPhysical(true).build()));
    }

    private void write(List<Cmp> tests, Map<String, String> puts, long lease, List<String> deletions) throws Exception {
        PutOption leased = PutOption.builder().withLeaseId(lease).build();
        Op[] operations = Stream.<Op>concat(
                        puts.entrySet().stream().map(put -> Op.put(bytes(put.getKey()), bytes(put.getValue()), leased)),
                        deletions.stream().map(key -> Op.delete(bytes(key), DeleteOption.DEFAULT)))
                .toArray(Op[]::new);
        TxnResponse response =
                done(kv().txn().If(tests.toArray(Cmp[]::new)).Then(operations).commit());
        revision = response.getHeader().getRevision();
        if (response.isSucceeded()) {
            puts.forEach((key, value) -> journal.put(key, new Written(value, revision, lease)));
            deletions.forEach(journal::remove);
        }
    }

    private static Cmp modified(String key, long revision) {
        return new Cmp(bytes(key), Cmp.Op.EQUAL, CmpTarget.modRevision(revision));
    }

    private String newName() {
        names.add("/registry/%s/space%d/name%05d"
                .formatted(KINDS.get(random.nextInt(KINDS.size())), random.nextInt(3), names.size()));
        return names.getLast();
    }

    private String value() {
        return value(random.nextInt(30) == 0 ? random.nextInt(5_000, 15_000) : random.nextInt(100, 1_500));
    }

    /** Each begins with a number of its own, by which it can be found in a file. */
    private String value(int size) {
        var value = new StringBuilder(nextMark());
        values++;
        random.ints(size, 'a', 'z' + 1).forEach(value::appendCodePoint);
        return value.toString();
    }

    private KV kv() {
        return client.getKVClient();
    }

    static <T> T done(CompletableFuture<T> call) throws Exception {
        return call.get(1, TimeUnit.MINUTES);
    }
}

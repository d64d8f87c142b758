package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.TxnRequest;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The keys that a drill writes before the disaster, to see afterwards which acknowledged writes were kept. */
record DrillKeys(String mark) {

    static final int PER_GROUP = 100;
    private static final int PER_TRANSACTION = 10;
    static final int FILLER_BYTES = 64 * 1024;

    /** When keys are written. */
    enum Group {
        BEFORE_SNAPSHOT,
        AFTER_SNAPSHOT
    }

    String prefix() {
        return "/quorate-drill/" + mark + "/";
    }

    String prefix(Group group) {
        return prefix() + (group == Group.BEFORE_SNAPSHOT ? "old/" : "new/");
    }

    private PutRequest entry(Group group, int number) {
        String digits = String.format(Locale.ROOT, "%03d", number);
        return PutRequest.of(Bytes.of(prefix(group) + digits), Bytes.of("intact:" + prefix(group) + digits));
    }

    /** The value of one key, which occurs nowhere else in a member's files. Later writes follow it in the log. */
    String intactValue() {
        return entry(Group.AFTER_SNAPSHOT, 0).value().text();
    }

    /** What a damaged disk makes of {@link #intactValue}; it has the same length. */
    String damagedValue() {
        return intactValue().replace("intact:", "broken:");
    }

    /** Returns when every member has applied the writes, so that any survivor has them. */
    void write(EtcdClient client, Group group) {
        for (int first = 0; first < PER_GROUP; first += PER_TRANSACTION) {
            List<Operation> puts = IntStream.range(first, first + PER_TRANSACTION)
                    .<Operation>mapToObj(number -> new Operation.Put(entry(group, number)))
                    .toList();
            client.keys().transact(new TxnRequest(List.of(), puts, List.of()));
        }
        client.endpoints().forEach(endpoint -> kept(client.at(endpoint), group));
    }

    /** How many keys of {@code group} have the value that was written, by a linearizable read. */
    int kept(EtcdClient client, Group group) {
        Set<PutRequest> found =
                client.keys().range(RangeRequest.of(KeyRange.prefix(Bytes.of(prefix(group))))).keyValues().stream()
                        .map(each -> PutRequest.of(each.key(), each.value()))
                        .collect(Collectors.toSet());
        return (int) IntStream.range(0, PER_GROUP)
                .filter(number -> found.contains(entry(group, number)))
                .count();
    }

    /** Overwrites one key with a large value. */
    void writeFiller(EtcdClient client) {
        client.keys().put(PutRequest.of(Bytes.of(prefix() + "filler"), Bytes.of("x".repeat(FILLER_BYTES))));
    }

    static void delete(EtcdClient client, String prefix) {
        client.keys().delete(new DeleteRequest(KeyRange.prefix(Bytes.of(prefix)), false));
    }
}

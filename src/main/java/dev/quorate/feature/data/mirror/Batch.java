package dev.quorate.feature.data.mirror;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.PutRequest;
import java.util.ArrayList;
import java.util.List;

/** Collects operations for one transaction, up to a maximum number and size. etcd allows requests of 1.5 MiB by default. */
final class Batch {

    private static final int MAX_BYTES = 1 << 20;

    private final int maxOperations;
    private List<Operation> operations = new ArrayList<>();
    private long bytes;

    Batch(int maxOperations) {
        this.maxOperations = maxOperations;
    }

    /** Whether an operation of {@code size} bytes no longer fits. */
    boolean fullFor(long size) {
        return operations.size() >= maxOperations || (!operations.isEmpty() && bytes + size > MAX_BYTES);
    }

    boolean isEmpty() {
        return operations.isEmpty();
    }

    void put(Bytes key, Bytes value) {
        operations.add(new Operation.Put(PutRequest.of(key, value)));
        bytes += (long) key.length() + value.length();
    }

    void delete(Bytes key) {
        operations.add(new Operation.Delete(new DeleteRequest(KeyRange.single(key), false)));
        bytes += key.length();
    }

    /** Returns the collected operations and empties the batch. */
    List<Operation> take() {
        List<Operation> taken = operations;
        operations = new ArrayList<>();
        bytes = 0;
        return taken;
    }
}

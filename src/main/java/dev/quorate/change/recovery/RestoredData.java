package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.OperationResponse;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.backup.snapshot.RestoreInput;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.snapshot.SnapshotSample;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Compares what members serve with the snapshot that they were restored from. It reads at the first revision of the new cluster, because
 * clients may write and leases may expire as soon as it runs.
 */
record RestoredData(RecoveryData snapshot, RevisionBump bump) {

    /** Of a key with a larger value, only the revisions are compared. */
    private static final int MAX_VALUE_SIZE = 16 << 10;

    /**
     * Returns a warning for each member whose files could not be seen.
     *
     * @throws OperatorException if a member runs with other files than those that were restored
     */
    List<String> compareFiles(List<Node> nodes) throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        for (OpenFiles files : new ParallelWork(nodes.size()).all(nodes, OpenFiles::of)) {
            files.difference().ifPresent(difference -> {
                throw mismatch(difference);
            });
            if (!files.confirmLayout()) {
                warnings.add("warning: Quorate could not see which files etcd on %s has open"
                        .formatted(files.node().name()));
            }
        }
        return warnings;
    }

    /**
     * Returns a warning if the keys could not be compared.
     *
     * @throws OperatorException if a member serves other keys, or refuses the login
     */
    Optional<String> compareKeys(EtcdClient client) throws InterruptedException {
        RestoreInput file = snapshot.input().orElseThrow();
        SnapshotSample sample = file.sample();
        long revision = bump.raised(file.newestRevision());
        try {
            new ParallelWork(client.endpoints().size()).all(client.endpoints(), endpoint -> {
                compare(client.at(endpoint), sample, revision);
                return endpoint;
            });
            return Optional.empty();
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.COMPACTED) {
                throw e;
            }
            return Optional.of(
                    "warning: the keys were not compared with the snapshot, because revision %d has been compacted"
                            .formatted(revision));
        }
    }

    private static void compare(EtcdClient member, SnapshotSample sample, long revision) {
        Endpoint endpoint = member.endpoints().getFirst();
        long current = member.keys().range(RangeRequest.HEALTH).header().revision();
        if (current < revision) {
            throw mismatch("%s is at revision %d, but the restored data ends at %d"
                    .formatted(endpoint.text(), current, revision));
        }
        List<RangeRequest> reads = new ArrayList<>();
        sample.keys()
                .forEach((name, state) ->
                        reads.add(RangeRequest.of(KeyRange.single(name)).withKeysOnly(isLarge(state))));
        if (sample.count().isPresent()) {
            reads.add(RangeRequest.of(KeyRange.all()).withCountOnly(true));
        }
        Iterator<RangeResponse> served = read(member, reads, revision).iterator();
        sample.keys().forEach((name, state) -> {
            UnaryOperator<KeyValue> compared = isLarge(state) ? RestoredData::keyOnly : UnaryOperator.identity();
            if (!served.next().keyValues().stream().findFirst().map(compared).equals(state.map(compared))) {
                throw mismatch("the key %s on %s differs from the snapshot".formatted(name, endpoint.text()));
            }
        });
        sample.count().ifPresent(wanted -> {
            long count = served.next().count();
            if (count != wanted) {
                throw mismatch("%s serves %d keys, but the snapshot has %d".formatted(endpoint.text(), count, wanted));
            }
        });
    }

    private static List<RangeResponse> read(EtcdClient member, List<RangeRequest> reads, long revision) {
        List<Operation> operations = reads.stream()
                .<Operation>map(read -> new Operation.Range(read.withRevision(revision)))
                .toList();
        return member.keys().transact(new TxnRequest(List.of(), operations, List.of())).responses().stream()
                .map(response -> ((OperationResponse.Range) response).response())
                .toList();
    }

    private static boolean isLarge(Optional<KeyValue> state) {
        return state.filter(key -> key.value().length() > MAX_VALUE_SIZE).isPresent();
    }

    /** etcd 3.7 also omits the lease if only keys are requested. */
    private static KeyValue keyOnly(KeyValue key) {
        return new KeyValue(key.key(), Bytes.EMPTY, key.createRevision(), key.modRevision(), key.version(), 0);
    }

    private static OperatorException mismatch(String difference) {
        return OperatorException.of(
                ExitCode.ERROR,
                "the cluster does not serve the restored data: " + difference,
                "stop the clients; run 'recover abort', adopt the cluster again with --force, and repeat the recovery. The old data was moved aside on each host, and has not been deleted");
    }
}

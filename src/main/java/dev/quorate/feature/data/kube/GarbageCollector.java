package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.kubernetes.KubeObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * Makes the garbage collector of Kubernetes forget which owners were deleted, by means of etcd alone.
 *
 * <p>The collector keeps the 500 most recently used UIDs of deleted owners in its {@code absentOwnerCache}, and does not remove one that
 * appears again. Whenever it examines an object of such an owner, it deletes the object without asking the API server. That can happen
 * long after a restore, so no order of writing is safe. New UIDs are not possible either, because encrypted objects contain the old ones.
 *
 * <p>So 500 temporary owners of one temporary object are deleted. The collector deletes that object only after it has found every owner
 * absent, which proves that they have displaced the earlier entries.
 */
record GarbageCollector(EtcdClient client, KubeRegistry now, Sleeper sleeper) {
    static final int REMEMBERED_OWNERS = 500;

    /** No controller acts on a Lease that it does not know. */
    private static final String LEASES = "leases/kube-system/";

    private static final String LEASE = "\"apiVersion\":\"coordination.k8s.io/v1\",\"kind\":\"Lease\"";
    private static final int PUTS_PER_TRANSACTION = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** After this time, etcd removes what a killed command has left. */
    private static final Duration TTL = Duration.ofMinutes(2);

    /** Whether Kubernetes keeps its Leases here without encryption. One that it cannot read would make every list of Leases fail. */
    boolean isReachable() {
        List<StoredObject> leases = new ArrayList<>();
        now.eachBelow(LEASES, leases::add);
        return !leases.isEmpty() && leases.stream().allMatch(lease -> lease.value() instanceof KubeObject);
    }

    /** @return whether the collector has confirmed it in time */
    boolean forgetOwners() throws InterruptedException {
        return collectsOrphanOf(REMEMBERED_OWNERS);
    }

    /** Whether the collector gets to the end of its present queue in time. */
    boolean catchesUp() throws InterruptedException {
        return collectsOrphanOf(1);
    }

    private boolean collectsOrphanOf(int owners) throws InterruptedException {
        if (!isReachable()) {
            return false;
        }
        String name = "quorate-restore-" + UUID.randomUUID();
        long lease = client.leases().grant(TTL.toSeconds(), 0).id();
        try {
            create(name, owners, lease);
            client.keys().delete(new DeleteRequest(KeyRange.prefix(key(name + "-")), false));
            RangeRequest orphan = RangeRequest.of(KeyRange.single(key(name))).withKeysOnly(true);
            return new Polling(sleeper, TIMEOUT, INTERVAL)
                            .until(() -> client.keys().range(orphan).keyValues().isEmpty())
                    && client.leases().timeToLive(lease, false).ttl() > 0;
        } catch (OperatorException e) {
            if (e.failure().refusal() == Refusal.NOT_PERMITTED) {
                return false;
            }
            throw e;
        } finally {
            revoke(lease);
        }
    }

    /** The references are in reverse order, so that looking up one that has left the cache does not displace the next. */
    private void create(String name, int owners, long lease) {
        List<Operation> puts = new ArrayList<>();
        List<String> references = new ArrayList<>();
        for (int number = 0; number < owners; number++) {
            String owner = String.format(Locale.ROOT, "%s-%03d", name, number);
            String identity = identity(owner);
            puts.add(put(owner, identity, lease));
            references.addFirst("{" + LEASE + "," + identity + "}");
        }
        puts.add(put(name, identity(name) + ",\"ownerReferences\":[" + String.join(",", references) + "]", lease));
        puts.stream()
                .gather(Gatherers.windowFixed(PUTS_PER_TRANSACTION))
                .forEach(batch -> client.keys().transact(new TxnRequest(List.of(), batch, List.of())));
    }

    private static String identity(String name) {
        return "\"name\":\"%s\",\"uid\":\"%s\"".formatted(name, UUID.randomUUID());
    }

    /** The API server reads JSON, whichever format it writes. */
    private Operation put(String name, String metadata, long lease) {
        String object = "{%s,\"metadata\":{\"namespace\":\"kube-system\",%s},\"spec\":{}}".formatted(LEASE, metadata);
        return new Operation.Put(PutRequest.of(key(name), Bytes.of(object)).withLease(lease));
    }

    private Bytes key(String name) {
        return Bytes.of(now.prefix() + LEASES + name);
    }

    private void revoke(long lease) {
        try {
            client.leases().revoke(lease);
        } catch (OperatorException _) {
            // It expires.
        }
    }
}

package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.kubernetes.KubeObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes the garbage collector of Kubernetes forget which owners were deleted, by means of etcd alone.
 *
 * <p>The collector keeps the 500 most recently used UIDs of deleted owners in its {@code absentOwnerCache}, and does not remove one that
 * appears again. Whenever it examines an object of such an owner, it deletes the object without asking the API server. That can happen
 * long after a restore, so no order of writing is safe. New UIDs are not possible either, because encrypted objects contain the old ones.
 *
 * <p>So a temporary object names 500 owners that never existed. The collector deletes that object only after it has found every owner
 * absent, which proves that they have displaced the earlier entries. The proof would also pass with a larger cache, and the size is private
 * to Kubernetes, so this is done only for the releases in whose source it was read.
 */
record GarbageCollector(EtcdClient client, KubeRegistry now, Sleeper sleeper) {
    /** The argument of {@code NewReferenceCache} in {@code pkg/controller/garbagecollector}, in the minor releases below. */
    private static final int REMEMBERED_OWNERS = 500;

    private static final int FIRST_CHECKED = 27;
    private static final int LAST_CHECKED = 37;

    /** No controller acts on a Lease that it does not know. */
    private static final String LEASES = "leases/kube-system/";

    private static final String LEASE = "\"apiVersion\":\"coordination.k8s.io/v1\",\"kind\":\"Lease\"";
    /** A new controller manager must first become the leader, and read all objects. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** After this time, etcd removes what a killed command has left. */
    private static final Duration TTL = Duration.ofMinutes(2);

    /** Whether Kubernetes keeps its Leases here without encryption. One that it cannot read would make every list of Leases fail. */
    boolean isReachable() {
        List<StoredObject> leases = new ArrayList<>();
        now.eachBelow(LEASES, leases::add);
        return !leases.isEmpty() && leases.stream().allMatch(lease -> lease.value() instanceof KubeObject);
    }

    /** Why {@link #forgetOwners} cannot be relied on. */
    Optional<String> obstacle() {
        if (!isReachable()) {
            return Optional.of("the Leases of kube-system are encrypted or are not in this etcd cluster");
        }
        Optional<String> byEtcd = unchecked(new ControllerRecords(now).minorVersions());
        Optional<Integer> server = byEtcd.flatMap(_ -> ApiServerVersion.minor(now));
        // A controller manager may be one release older than its API server.
        return server.isPresent() ? unchecked(List.of(server.get(), server.get() - 1)) : byEtcd;
    }

    private static Optional<String> unchecked(List<Integer> possible) {
        if (possible.isEmpty()) {
            return Optional.of("etcd does not show the version of Kubernetes, and kubectl does not reach this cluster");
        }
        return possible.stream()
                .filter(minor -> minor < FIRST_CHECKED || minor > LAST_CHECKED)
                .findFirst()
                .map(minor -> "it was not checked for Kubernetes 1.%d, which this cluster may run".formatted(minor));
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
            client.keys().put(PutRequest.of(key(name), orphan(name, owners)).withLease(lease));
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

    /** The API server reads JSON, whichever format it writes. */
    private static Bytes orphan(String name, int owners) {
        String references = IntStream.range(0, owners)
                .mapToObj(number -> "{" + LEASE + "," + identity(name + "-" + number) + "}")
                .collect(Collectors.joining(","));
        return Bytes.of("{%s,\"metadata\":{\"namespace\":\"kube-system\",%s,\"ownerReferences\":[%s]},\"spec\":{}}"
                .formatted(LEASE, identity(name), references));
    }

    private static String identity(String name) {
        return "\"name\":\"%s\",\"uid\":\"%s\"".formatted(name, UUID.randomUUID());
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

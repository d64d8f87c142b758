package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.KeyChangeVisitor;
import dev.quorate.format.store.StoredChange;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredContradictions;
import dev.quorate.format.store.StoredMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the keys, leases, users and roles that a database ends with to the {@link LoggedState}. */
final class StateCheck extends KeyChangeVisitor {

    private final LoggedKeys log;
    private final Map<Bytes, LoggedSender> removed = new HashMap<>();
    private final Map<Bytes, LoggedSender> expected;
    private final Set<Bytes> found = new HashSet<>();

    StateCheck(LoggedKeys log) {
        this.log = log;
        this.expected = new HashMap<>(log.kept());
    }

    @Override
    protected void change(Slice entry, Slice value) throws DamagedException {
        StoredChange change = StoredChange.of(entry, value);
        Bytes key = StoredMessage.bytes(change.key());
        removed.remove(key);
        if (change.deletion()) {
            found.remove(key);
            return;
        }
        if (expected.containsKey(key)) {
            found.add(key);
        }
        if (removed.size() < LoggedKeys.MAX_SIZE) {
            log.removalOf(key, change.revision(), change.value()::lengthAndChecksum)
                    .ifPresent(sender -> removed.put(key, sender));
        }
    }

    /** Call it after the walk. */
    void require(LoggedState.Proof proof, StoredCluster cluster, StoredContradictions database)
            throws DamagedException {
        expected.keySet().removeAll(found);
        requireNone(removed, proof, "still has a value that log entry %d deleted or replaced");
        requireNone(expected, proof, LogCheck.LACKS_WRITE);
        // etcd 3.4 can store the revocation of a lease without keys before the log has it, and does not record its
        // index.
        boolean mayBeAhead = LogCheck.term(cluster) == 0;
        Optional<LoggedFact> lost = proof.facts().stream()
                .filter(fact -> !(mayBeAhead
                        && fact.topic() instanceof LoggedFact.OfLease
                        && fact.value().equals(LoggedFact.PRESENT)))
                .filter(fact -> !fact.holdsIn(cluster, database::hasLease))
                .findFirst()
                .or(() -> proof.grantOf(database.missingLeases().boxed().collect(Collectors.toSet())));
        if (lost.isPresent()) {
            throw new DamagedException("lacks the change that log entry %d made to %s"
                    .formatted(lost.get().sender().index(), lost.get().subject()));
        }
    }

    private static void requireNone(Map<Bytes, LoggedSender> keys, LoggedState.Proof proof, String fault)
            throws DamagedException {
        OptionalLong index = keys.values().stream()
                .filter(proof::wasAccepted)
                .mapToLong(LoggedSender::index)
                .max();
        if (index.isPresent()) {
            throw new DamagedException(fault.formatted(index.getAsLong()));
        }
    }
}

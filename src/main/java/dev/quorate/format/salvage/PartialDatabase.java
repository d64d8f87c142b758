package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.kernel.output.ProtobufMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes a database of the state that a {@link Reconstruction} ends with, and states its loss. */
final class PartialDatabase {
    /** In seconds. etcd would never delete a key whose lease it does not have. */
    private static final long UNKNOWN_TTL = 3600;

    private final BucketSources sources;
    private final WriteLog log;
    private final Reconstruction keys;
    private final Map<String, NavigableMap<Bytes, byte[]>> buckets = new HashMap<>();
    private final List<String> others = new ArrayList<>();

    PartialDatabase(BucketSources sources, WriteLog log, Reconstruction keys) {
        this.sources = sources;
        this.log = log;
        this.keys = keys;
        for (String name : BucketDirectory.NAMES) {
            buckets.put(name, new TreeMap<>());
            sources.newestWith(name)
                    .flatMap(directory -> directory.bucket(name))
                    .ifPresent(bucket(name)::putAll);
        }
    }

    /** Puts every key in doubt, because the database and the log are of different histories. */
    void markAsMixed() {
        others.add(
                "the database and the write-ahead log do not belong together, so the result is a mixture; check where each is from, and salvage them separately");
        keys.state().all().forEach(key -> keys.state().doubts().put(key.key(), Doubt.MIXED_FILES));
        keys.lostChanges().add(2, RevisionRanges.OPEN);
    }

    private NavigableMap<Bytes, byte[]> bucket(String name) {
        return Objects.requireNonNull(buckets.get(name));
    }

    /** @param names keys of which no value was found */
    RebuiltDatabase build(Stream<Bytes> names) throws DamagedException {
        KeyState state = keys.state();
        completeLeases();
        others.addAll(new PartialAccess(sources, log, this::bucket).complete(keys.proof()));
        List<FoundChange> changes =
                state.all().stream().sorted(FoundChange.IN_ORDER).toList();
        long revision = Math.max(
                keys.highestRevision(),
                changes.isEmpty() ? 1 : changes.getLast().revision());
        bucket("meta").put(Bytes.of("scheduledCompactRev"), FoundChange.revisionKey(revision, 0, false));
        bucket("meta").put(Bytes.of("finishedCompactRev"), FoundChange.revisionKey(revision, 0, false));
        bucket("meta").put(Bytes.of("consistent_index"), new byte[Long.BYTES]); // no raft log fits this data
        if (bucket("members").size() > 1) {
            others.add(OtherLoss.OTHER_MEMBERS.line(""));
        }
        others.add("the history of the keys is lost, as after a compaction at revision " + revision);
        if (!keys.isAligned() || keys.lostChanges().overlaps(RevisionRanges.OPEN, RevisionRanges.OPEN)) {
            others.add(
                    "clients may have seen a higher revision than %d; restore with --bump-revision and --mark-compacted"
                            .formatted(revision));
        }
        List<SalvageLoss.UncertainKey> uncertain = new ArrayList<>();
        state.doubts().forEach((key, doubt) -> {
            FoundChange kept = state.get(key);
            uncertain.add(new SalvageLoss.UncertainKey(key, kept == null ? 0 : kept.revision(), doubt));
        });
        var loss = new SalvageLoss(
                keys.lostKeys().within(1, RevisionRanges.OPEN),
                keys.lostChanges().within(1, RevisionRanges.OPEN),
                names.filter(key -> state.get(key) == null).sorted().toList(),
                uncertain,
                others);
        return new RebuiltDatabase(changes, buckets, Optional.of(loss));
    }

    private void completeLeases() {
        Map<Long, Long> granted = new HashMap<>();
        for (WriteLog.IndexedWrite each : log.writes()) {
            if (each.write() instanceof LoggedWrite.GrantLease(long id, long ttl)) {
                granted.put(id, ttl);
                addLease(id, ttl);
            } else if (each.write() instanceof LoggedWrite.RevokeLease(long id)) {
                bucket("lease").remove(BucketDirectory.leaseKey(id));
            }
        }
        List<String> unknown = new ArrayList<>();
        for (FoundChange key : keys.state().all()) {
            long id = key.lease();
            if (id != 0 && addLease(id, granted.getOrDefault(id, UNKNOWN_TTL)) && !granted.containsKey(id)) {
                unknown.add("%016x".formatted(id));
            }
        }
        if (!unknown.isEmpty()) {
            others.add(OtherLoss.LEASE_TTL.line(
                    " get one of %d seconds: %s".formatted(UNKNOWN_TTL, String.join(" ", unknown))));
        }
        if (!unknown.isEmpty()
                || sources.newestWith("lease")
                        .filter(found -> sources.own().contains(found) && log.continues(found.index()))
                        .isEmpty()) {
            others.add(OtherLoss.LEASES.line(""));
        }
    }

    /** Returns whether it is new. */
    private boolean addLease(long id, long ttl) {
        byte[] lease = new ProtobufMessage().number(1, id).number(2, ttl).toArray();
        return bucket("lease").putIfAbsent(BucketDirectory.leaseKey(id), lease) == null;
    }
}

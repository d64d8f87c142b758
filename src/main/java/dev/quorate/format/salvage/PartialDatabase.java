package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.kernel.output.ProtobufMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes a database of the state that a {@link Reconstruction} ends with, and states its loss. */
final class PartialDatabase {
    /** In seconds. etcd would never delete a key whose lease it does not have. */
    private static final long UNKNOWN_TTL = 3600;

    private static final List<String> ACCESS = List.of("auth", "authUsers", "authRoles");

    private final List<BucketDirectory> directories;
    private final Set<BucketDirectory> unconnected;
    private final WriteLog log;
    private final Reconstruction keys;
    private final Map<String, NavigableMap<Bytes, byte[]>> buckets = new HashMap<>();
    private final List<String> others = new ArrayList<>();

    /**
     * @param own those of the member, and those of other files to which its log connects; newest first
     * @param unconnected those of other files, whose index may be from before a restore. They only replace a bucket that is lost
     */
    PartialDatabase(List<BucketDirectory> own, List<BucketDirectory> unconnected, WriteLog log, Reconstruction keys) {
        this.directories = Stream.concat(own.stream(), unconnected.stream()).toList();
        this.unconnected = Set.copyOf(unconnected);
        this.log = log;
        this.keys = keys;
        for (String name : BucketDirectory.NAMES) {
            buckets.put(name, new TreeMap<>());
            newestWith(name).flatMap(directory -> directory.bucket(name)).ifPresent(bucket(name)::putAll);
        }
    }

    private Optional<BucketDirectory> newestWith(String bucket) {
        return directories.stream()
                .filter(directory -> directory.bucket(bucket).isPresent())
                .findFirst();
    }

    /** Whether the log has every request after {@code directory}. */
    private boolean isContinued(BucketDirectory directory) {
        return !unconnected.contains(directory) && log.continues(directory.index());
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
    RebuiltDatabase build(Stream<Bytes> names) {
        KeyState state = keys.state();
        completeLeases();
        describeAccess();
        List<FoundChange> changes =
                state.all().stream().sorted(FoundChange.IN_ORDER).toList();
        long revision = Math.max(
                keys.highestRevision(),
                changes.isEmpty() ? 1 : changes.getLast().revision());
        bucket("meta").put(Bytes.of("scheduledCompactRev"), FoundChange.revisionKey(revision, 0, false));
        bucket("meta").put(Bytes.of("finishedCompactRev"), FoundChange.revisionKey(revision, 0, false));
        bucket("meta").put(Bytes.of("consistent_index"), new byte[Long.BYTES]); // no raft log fits this data
        if (bucket("members").size() > 1) {
            others.add("any later writes that only the other members have are lost");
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
            others.add("leases whose TTL is lost get one of %d seconds: %s"
                    .formatted(UNKNOWN_TTL, String.join(" ", unknown)));
        }
        if (newestWith("lease").filter(this::isContinued).isEmpty()) {
            others.add("leases without keys may be lost, and revoked ones may exist again");
        }
    }

    /** Returns whether it is new. */
    private boolean addLease(long id, long ttl) {
        byte[] lease = new ProtobufMessage().number(1, id).number(2, ttl).toArray();
        return bucket("lease").putIfAbsent(BucketDirectory.leaseKey(id), lease) == null;
    }

    /** Only etcd can apply changes of users and roles, so those in the log are lost. */
    private void describeAccess() {
        Optional<BucketDirectory> source = newestWith("auth");
        long index = ACCESS.stream()
                .mapToLong(name -> newestWith(name).map(BucketDirectory::index).orElse(0L))
                .min()
                .orElseThrow();
        boolean enabled =
                source.filter(found -> found.cluster().authentication()).isPresent();
        if (newestWith("authUsers").isEmpty()) {
            others.add("all users are lost, if there were any");
        }
        if (newestWith("authRoles").isEmpty()) {
            others.add("all roles are lost, if there were any");
        }
        int later = log.accessChanges(index, Long.MAX_VALUE);
        if (ACCESS.stream().flatMap(name -> newestWith(name).stream()).anyMatch(unconnected::contains)) {
            others.add(
                    "users and roles are from another file, to which the log does not connect; later changes may be lost");
        } else if (index > 0 && (later > 0 || !log.continues(index) || mayHaveStaleAccess(source.orElseThrow(), log))) {
            others.add("users and roles are those of log index %d or earlier; %s"
                    .formatted(
                            index, later > 0 ? "later changes that are lost: " + later : "later changes may be lost"));
        }
        if (!enabled
                && log.enablesAuthenticationAfter(source.filter(found -> !unconnected.contains(found))
                        .map(BucketDirectory::index)
                        .orElse(0L))) {
            others.add(
                    "authentication was ENABLED, but is DISABLED in the result; enable it again before clients connect");
        } else if (!enabled && source.filter(this::isContinued).isEmpty()) {
            others.add("authentication is DISABLED in the result, and the files do not say whether it was enabled");
        } else if (enabled && newestWith("authUsers").isEmpty()) {
            others.add("authentication stays enabled, but the users are lost, so nobody can log in");
        }
    }

    /** An older page of users or roles looks like the current one. It can be in its place only soon after a change. */
    static boolean mayHaveStaleAccess(BucketDirectory directory, WriteLog log) {
        return ACCESS.stream().anyMatch(directory::isPaged)
                && log.accessChanges(directory.index() - 10_000, directory.index()) > 0;
    }
}

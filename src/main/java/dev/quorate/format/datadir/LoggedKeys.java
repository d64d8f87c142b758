package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Which keys must exist after the requests of a log, and which values must be gone. This needs no revisions, so it also holds where a
 * compaction has removed the history. A conclusion depends only on later requests, so the oldest can be forgotten.
 */
final class LoggedKeys {

    /** About 30 MB. */
    static final int MAX_SIZE = 200_000;

    private static final long ANY_VALUE = -1;

    /** The last unconditional deletion of the keys from each of these up to the next. */
    private final NavigableMap<Bytes, Optional<LoggedSender>> deleted = new TreeMap<>();

    /** The requests that delete or replace a key if it has a certain revision. */
    private final Map<KeyWith, LoggedSender> replaced = new HashMap<>();

    /** The index of the last request that may have put a key with a certain value. */
    private final Map<KeyWith, Long> puts = new HashMap<>();

    private final NavigableMap<Bytes, LoggedSender> kept = new TreeMap<>();

    /** Those of {@link #kept} that were only to be created. They may have existed already, with a lease. */
    private final List<Bytes> created = new ArrayList<>();

    private long oldest = Long.MAX_VALUE;

    /** @param key its hash */
    private record KeyWith(long key, long number) {}

    void add(LoggedSender sender, LoggedRequest request) throws DamagedException {
        Optional<LoggedRequest.Outcome> outcome = request.outcome();
        outcome.ifPresent(certain -> add(sender, certain));
        for (StoredMessage put : request.puts()) {
            long value = put.number(5) != 0 ? ANY_VALUE : put.slice(2).lengthAndChecksum();
            puts.put(new KeyWith(put.slice(1).fingerprint(), value), sender.index());
            if (put.number(3) != 0) {
                kept.remove(put.bytes(1));
            }
        }
        request.deletions().forEach(range -> within(kept, range).clear());
        if (request.revokes() || created.size() > MAX_SIZE) {
            created.forEach(kept::remove);
            created.clear();
        }
        oldest = Math.min(oldest, sender.index());
        if (deleted.size() + replaced.size() + puts.size() + kept.size() > MAX_SIZE) {
            forgetUpTo(oldest + (sender.index() - oldest) / 2);
        }
    }

    private void add(LoggedSender sender, LoggedRequest.Outcome outcome) {
        LoggedWrites.Guarantee condition = outcome.condition();
        if (condition.isUnconditional()) {
            outcome.puts().forEach(key -> kept.put(key, sender));
            outcome.deletions().forEach(range -> delete(range, sender));
            return;
        }
        Stream<Bytes> deletions =
                outcome.deletions().stream().filter(KeyRange::isSingle).map(KeyRange::key);
        Optional<Bytes> compared = Stream.concat(outcome.puts().stream(), deletions)
                .filter(key -> hash(key) == condition.key())
                .findAny();
        if (compared.isPresent() && condition.modRevision() > 0) {
            replaced.put(new KeyWith(condition.key(), condition.modRevision()), sender);
        } else if (compared.isPresent() && kept.putIfAbsent(compared.get(), sender) == null) {
            created.add(compared.get());
        }
    }

    private void delete(KeyRange range, LoggedSender sender) {
        if (range.contains(range.key())) {
            endOf(range).ifPresent(end -> deleted.put(end, deletionOf(end)));
            within(deleted, range).clear();
            deleted.put(range.key(), Optional.of(sender));
        }
    }

    private Optional<LoggedSender> deletionOf(Bytes key) {
        return Optional.ofNullable(deleted.floorEntry(key)).flatMap(Map.Entry::getValue);
    }

    private static Map<Bytes, ?> within(NavigableMap<Bytes, ?> keys, KeyRange range) {
        Optional<Bytes> end = range.contains(range.key()) ? endOf(range) : Optional.of(range.key());
        return end.isPresent() ? keys.subMap(range.key(), end.get()) : keys.tailMap(range.key());
    }

    /** Empty if it has all later keys. */
    private static Optional<Bytes> endOf(KeyRange range) {
        return range.end().equals(KeyRange.all().end())
                ? Optional.empty()
                : Optional.of(range.isSingle() ? KeyRange.after(range.key()) : range.end());
    }

    private void forgetUpTo(long index) {
        oldest = index;
        puts.values().removeIf(put -> put <= index);
        replaced.values().removeIf(sender -> sender.index() <= index);
        kept.values().removeIf(sender -> sender.index() <= index);
        deleted.replaceAll((_, deletion) -> deletion.filter(sender -> sender.index() > index));
        boolean inRange = false;
        for (var bounds = deleted.values().iterator(); bounds.hasNext(); ) {
            boolean begins = bounds.next().isPresent();
            if (!begins && !inRange) {
                bounds.remove();
            }
            inRange = begins;
        }
    }

    /** The request that has ended this state of {@code key} unless it was refused, and after which none can have put it. */
    Optional<LoggedSender> removalOf(Bytes key, long modRevision, LongSupplier value) {
        long hash = hash(key);
        return Optional.ofNullable(replaced.get(new KeyWith(hash, modRevision)))
                .or(() -> deletionOf(key))
                .filter(sender -> puts.getOrDefault(new KeyWith(hash, value.getAsLong()), 0L) < sender.index()
                        && puts.getOrDefault(new KeyWith(hash, ANY_VALUE), 0L) < sender.index());
    }

    /** The keys that exist unless their request was refused. */
    Map<Bytes, LoggedSender> kept() {
        return kept;
    }

    private static long hash(Bytes key) {
        return new Slice(key.unsafeArray(), 0, key.length()).fingerprint();
    }
}

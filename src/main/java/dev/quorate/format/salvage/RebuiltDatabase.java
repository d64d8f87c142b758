package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.bolt.BoltWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The contents of a new database. Its values are still in the files that they were found in. */
public final class RebuiltDatabase {
    private final List<FoundChange> changes;
    private final Map<String, NavigableMap<Bytes, byte[]>> buckets;
    private final Optional<SalvageLoss> loss;

    /** @param changes in the order of their revisions */
    RebuiltDatabase(
            List<FoundChange> changes, Map<String, NavigableMap<Bytes, byte[]>> buckets, Optional<SalvageLoss> loss) {
        this.changes = changes;
        this.buckets = buckets;
        this.loss = loss;
    }

    /**
     * Empty if it is exactly the database of an earlier commit, to which etcd must still apply the rest of the log. Otherwise, it has the
     * whole log already, and no history.
     */
    public Optional<SalvageLoss> loss() {
        return loss;
    }

    /** The number of keys, if it has a {@link #loss}. */
    public int keys() {
        return changes.size();
    }

    /** With further statements in its {@link #loss}. */
    public RebuiltDatabase noting(List<String> statements) {
        return new RebuiltDatabase(changes, buckets, loss.map(known -> known.noting(statements)));
    }

    /** Without the uncertain keys that {@code omitted} selects. It must have a {@link #loss}. */
    public RebuiltDatabase omitting(Predicate<Bytes> omitted) {
        SalvageLoss known = loss.orElseThrow();
        Set<Bytes> keys = known.uncertain().stream()
                .map(SalvageLoss.UncertainKey::key)
                .filter(omitted)
                .collect(Collectors.toSet());
        List<FoundChange> kept =
                changes.stream().filter(change -> !keys.contains(change.key())).toList();
        return new RebuiltDatabase(kept, buckets, Optional.of(known.omitting(omitted)));
    }

    /** The keys that were not written again after their creation, from {@code revision} on in one direction. */
    public Stream<KeyValue> createdNear(long revision, boolean later) {
        return (later ? changes : changes.reversed())
                .stream()
                        .filter(change -> later ? change.revision() > revision : change.revision() < revision)
                        .filter(change -> change.version() == 1 && change.doubt() == null)
                        .map(change -> new KeyValue(
                                change.key(),
                                Bytes.wrap(
                                        Objects.requireNonNull(change.value()).read()),
                                change.created(),
                                change.revision(),
                                change.version(),
                                change.lease()));
    }

    /** Only if it has a {@link #loss}. */
    public SalvageYield yielded() {
        SalvageLoss lost = loss.orElseThrow();
        SalvageLoss.Revisions last = lost.lostChanges().isEmpty()
                ? new SalvageLoss.Revisions(0, 0)
                : lost.lostChanges().getLast();
        long later =
                changes.stream().filter(key -> key.revision() > last.last()).count();
        return new SalvageYield(
                later
                        - lost.uncertain().stream()
                                .filter(key -> key.revision() > last.last())
                                .count(),
                last.last() == RevisionRanges.OPEN ? last.first() - 1 : RevisionRanges.OPEN,
                changes.size()
                        - lost.uncertain().stream()
                                .filter(key -> key.revision() > 0)
                                .count());
    }

    /** @param target must not exist; it is incomplete if this fails */
    public void write(Path target) throws IOException {
        try (BoltWriter writer = new BoltWriter(PrivateFiles.open(target))) {
            for (String name : BucketDirectory.NAMES) {
                BoltWriter.BucketWriter bucket = writer.bucket(Bytes.of(name).unsafeArray());
                if (name.equals("key")) {
                    writeKeys(bucket);
                }
                for (Map.Entry<Bytes, byte[]> entry :
                        buckets.getOrDefault(name, new TreeMap<>()).entrySet()) {
                    bucket.put(entry.getKey().unsafeArray(), entry.getValue());
                }
                bucket.end();
            }
            writer.finish();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Guessed revisions can coincide. */
    private void writeKeys(BoltWriter.BucketWriter bucket) throws IOException {
        long revision = 0;
        long sub = 0;
        for (FoundChange change : changes) {
            sub = Math.max(change.sub(), change.revision() == revision ? sub + 1 : 0);
            revision = change.revision();
            bucket.put(FoundChange.revisionKey(revision, sub, change.isDeletion()), change.encoded());
        }
    }
}

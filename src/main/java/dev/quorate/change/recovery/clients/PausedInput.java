package dev.quorate.change.recovery.clients;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.snapshot.RestoreInput;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotSample;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The data of {@code source}, with one more revision in which every Patroni cluster is paused. The source is only read. Of a source that
 * is not on this machine, the changes are known once {@link #provide} has been called, also by an interrupted recovery.
 */
public record PausedInput(RestoreInput source, PauseFiles files) implements RestoreInput {

    private Optional<SnapshotFile> local() {
        return source instanceof Local(SnapshotFile file) ? Optional.of(file) : files.downloaded();
    }

    private List<WatchEvent> changes() {
        return local().map(files::changes).orElse(List.of());
    }

    @Override
    public long newestRevision() {
        return changes().isEmpty()
                ? source.newestRevision()
                : changes().getFirst().keyValue().modRevision();
    }

    @Override
    public boolean isDatabaseCopy() {
        return changes().isEmpty() && source.isDatabaseCopy();
    }

    /** It comes from the source and not from the copy, so that no other difference between them is accepted. */
    @Override
    public SnapshotSample sample() {
        SnapshotSample unchanged = source.sample();
        Map<Bytes, Optional<KeyValue>> keys = new TreeMap<>(unchanged.keys());
        long deleted = 0;
        for (WatchEvent change : changes()) {
            boolean deletes = change.type() == WatchEvent.Type.DELETE;
            keys.put(change.keyValue().key(), deletes ? Optional.empty() : Optional.of(change.keyValue()));
            deleted += deletes ? 1 : 0;
        }
        OptionalLong count = unchanged.count();
        return new SnapshotSample(count.isPresent() ? OptionalLong.of(count.getAsLong() - deleted) : count, keys);
    }

    @Override
    public Path provide(Host host, Path free) throws InterruptedException {
        if (local().isEmpty()) {
            Path file = source.provide(host, free);
            files.downloadIfNeeded(host, file, source.isDatabaseCopy());
            if (changes().isEmpty()) {
                return file;
            }
            host.files().delete(free);
        }
        RestoreInput input = changes().isEmpty() ? source : new Local(files.paused(local().orElseThrow()));
        return input.provide(host, free);
    }
}

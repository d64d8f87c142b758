package dev.quorate.format.changes;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.KeyChangeVisitor;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the history of a database as the events that a watch would have reported. */
public final class SnapshotHistory extends KeyChangeVisitor {
    private final Consumer<WatchEvent> events;

    private SnapshotHistory(Consumer<WatchEvent> events) {
        this.events = events;
    }

    /** @param events receives every change that has not been compacted, the oldest first */
    public static void read(BoltDatabase database, Consumer<WatchEvent> events) throws IOException, DamagedException {
        database.walk(new SnapshotHistory(events));
    }

    @Override
    protected void change(Slice key, Slice value) throws DamagedException {
        StoredMessage stored = StoredMessage.of(value);
        KeyValue changed = new KeyValue(
                stored.bytes(1),
                stored.bytes(5),
                stored.number(2),
                StoredKeys.revisionOf(key),
                stored.number(4),
                stored.number(6));
        WatchEvent.Type type = StoredKeys.isDeletion(key) ? WatchEvent.Type.DELETE : WatchEvent.Type.PUT;
        events.accept(new WatchEvent(type, changed, Optional.empty()));
    }
}

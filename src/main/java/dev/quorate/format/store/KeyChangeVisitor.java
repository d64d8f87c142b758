package dev.quorate.format.store;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;

/** Visits the changes of keys in a database, the oldest first, and skips its other entries. */
public abstract class KeyChangeVisitor implements BoltDatabase.Visitor {

    private boolean amongKeys;

    /** Receives the entry that records one change. */
    protected abstract void change(Slice key, Slice value) throws DamagedException;

    @Override
    public final void bucket(Slice name) {
        amongKeys = name.is("key");
    }

    @Override
    public final void entry(Slice key, Slice value) throws DamagedException {
        if (amongKeys && !StoredKeys.isRevisionMarker(value)) {
            change(key, value);
        }
    }
}

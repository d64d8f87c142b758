package dev.quorate.format.store;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.Slice;

/** Collects the range of revisions that a database has. Of the keys, it needs to visit only the last. */
public final class StoredRevisions implements BoltDatabase.Visitor {

    private String bucket = "";
    private long lastChange = 1;
    private long compacted = -1;

    @Override
    public void bucket(Slice name) {
        bucket = name.text();
    }

    /** A compaction that was only scheduled counts, because etcd completes it when it starts. */
    @Override
    public void entry(Slice key, Slice value) {
        if (bucket.equals("key") && key.length() >= Long.BYTES) {
            lastChange = key.number();
        } else if (bucket.equals("meta")
                && value.length() >= Long.BYTES
                && (key.is("finishedCompactRev") || key.is("scheduledCompactRev"))) {
            compacted = Math.max(compacted, value.number());
        }
    }

    /** The revision that a member with this database reports. Compaction may have removed the change that made it. */
    public long current() {
        return Math.max(lastChange, compacted);
    }

    /** The revision of the last compaction; -1 if there was none, as in etcd. */
    public long compacted() {
        return compacted;
    }
}

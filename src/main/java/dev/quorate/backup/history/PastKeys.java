package dev.quorate.backup.history;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.session.undo.KeyChanges;

/** The keys of a cluster at one revision, from its history or from a backup. Closing deletes what was copied for them. */
public interface PastKeys extends AutoCloseable {

    long revision();

    /** Can be called several times. */
    RangePages read(KeyRange range);

    @Override
    void close();

    /** From the history that etcd keeps; revision 0 is the newest. */
    static PastKeys inCluster(Keys keys, long revision) {
        return new PastKeys() {
            @Override
            public long revision() {
                return revision;
            }

            @Override
            public RangePages read(KeyRange range) {
                return KeyChanges.at(keys, range, revision);
            }

            @Override
            public void close() {}
        };
    }
}

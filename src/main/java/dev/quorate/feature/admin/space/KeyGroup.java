package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;

/**
 * Keys with the same prefix up to a slash, or a single key.
 *
 * @param count number of keys
 * @param bytes size of the keys and their current values, estimated from a few of them
 */
record KeyGroup(KeyRange range, long count, long bytes) {

    /** The common prefix of the keys. */
    Bytes prefix() {
        return range.key();
    }
}

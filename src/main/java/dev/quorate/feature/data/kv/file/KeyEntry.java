package dev.quorate.feature.data.kv.file;

import dev.quorate.adapter.etcd.Bytes;

/**
 * A key and its value, with the number of the line where the key is in its file.
 *
 * @param lease that it had when it was exported; 0 for none
 */
record KeyEntry(Bytes key, Bytes value, int line, long lease) {

    KeyEntry(Bytes key, Bytes value, int line) {
        this(key, value, line, 0);
    }
}

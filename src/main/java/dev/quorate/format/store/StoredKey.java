package dev.quorate.format.store;

import dev.quorate.adapter.etcd.Bytes;

/**
 * A key of a database.
 *
 * @param position of its entry in the file
 * @param size bytes of the entry: the key, its value and its revisions
 */
public record StoredKey(Bytes key, long position, int size) {}

package dev.quorate.adapter.etcd;

/**
 * A key with one of its values.
 *
 * @param lease id of the lease the key is attached to, 0 for none
 */
public record KeyValue(Bytes key, Bytes value, long createRevision, long modRevision, long version, long lease) {}

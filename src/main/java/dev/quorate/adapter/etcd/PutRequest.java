package dev.quorate.adapter.etcd;

/**
 * Writes one key.
 *
 * @param lease id of the lease to attach the key to, 0 for none
 * @param ignoreValue keep the key's current value
 * @param ignoreLease keep the key's current lease
 */
public record PutRequest(
        Bytes key, Bytes value, long lease, boolean previous, boolean ignoreValue, boolean ignoreLease) {

    public static PutRequest of(Bytes key, Bytes value) {
        return new PutRequest(key, value, 0, false, false, false);
    }

    public PutRequest withLease(long newLease) {
        return new PutRequest(key, value, newLease, previous, ignoreValue, ignoreLease);
    }
}

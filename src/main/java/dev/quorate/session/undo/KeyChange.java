package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.kubernetes.KubeValue;
import java.util.Optional;

/** A key before and after a change; a state is empty if the key does not exist in it. */
public record KeyChange(Optional<KeyValue> before, Optional<KeyValue> after) {

    public enum Kind {
        ADDED,
        CHANGED,
        DELETED
    }

    public Bytes key() {
        return before.or(() -> after).orElseThrow().key();
    }

    public Kind kind() {
        if (before.isEmpty()) {
            return Kind.ADDED;
        }
        return after.isEmpty() ? Kind.DELETED : Kind.CHANGED;
    }

    /** Whether both states hold the same value and the same lease. */
    boolean isNone() {
        return before.isPresent()
                && after.isPresent()
                && before.get().lease() == after.get().lease()
                && before.get().value().equals(after.get().value());
    }

    /** The same change, after which a key that existed has the lease that it had before. */
    KeyChange keepingLease() {
        return before.map(state -> withLease(state.lease())).orElse(this);
    }

    KeyChange withLease(long lease) {
        return new KeyChange(before, after.map(state -> new KeyValue(state.key(), state.value(), 0, 0, 0, lease)));
    }

    /** See {@link KubeValue#needsOwnRevision}. */
    boolean isOfKubernetes() {
        return after.filter(KeyChange::isOfKubernetes).isPresent()
                || before.filter(KeyChange::isOfKubernetes).isPresent();
    }

    private static boolean isOfKubernetes(KeyValue state) {
        return KubeValue.needsOwnRevision(state.key(), state.value());
    }

    /** The number of bytes in the key and its new value. */
    int size() {
        return key().length() + after.map(state -> state.value().length()).orElse(0);
    }
}

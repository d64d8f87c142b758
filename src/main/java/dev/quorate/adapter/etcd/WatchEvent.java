package dev.quorate.adapter.etcd;

import java.util.Optional;

/** @param keyValue the key after the event; for a deletion, only key and mod revision are set */
public record WatchEvent(Type type, KeyValue keyValue, Optional<KeyValue> previous) {

    public enum Type {
        PUT,
        DELETE
    }
}

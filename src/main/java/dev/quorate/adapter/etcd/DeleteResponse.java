package dev.quorate.adapter.etcd;

import java.util.List;

/** @param deleted number of deleted keys */
public record DeleteResponse(ResponseHeader header, long deleted, List<KeyValue> previous) {
    public DeleteResponse {
        previous = List.copyOf(previous);
    }
}

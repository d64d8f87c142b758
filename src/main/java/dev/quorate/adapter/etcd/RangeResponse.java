package dev.quorate.adapter.etcd;

import java.util.List;

/** @param more whether the limit left out keys; @param count of all keys in the range, regardless of the limit */
public record RangeResponse(ResponseHeader header, List<KeyValue> keyValues, boolean more, long count) {
    public RangeResponse {
        keyValues = List.copyOf(keyValues);
    }
}

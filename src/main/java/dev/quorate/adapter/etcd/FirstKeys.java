package dev.quorate.adapter.etcd;

import java.util.List;

/**
 * The first keys of a range.
 *
 * @param more whether more keys follow
 * @param known minimum number of keys in the range; the exact number if etcd counted them, which is slow for a large
 *     range
 */
public record FirstKeys(List<Bytes> keys, boolean more, long known) {
    public FirstKeys {
        keys = List.copyOf(keys);
    }
}

package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import java.util.List;

/** Reads ranges of keys, from a cluster or from a snapshot. */
interface KeyReader {

    List<KeyValue> range(RangeRequest request);

    /** For a range of any size. The caller closes the result. */
    RangePages pages(RangeRequest request);

    static KeyReader of(Keys cluster) {
        return new KeyReader() {
            @Override
            public List<KeyValue> range(RangeRequest request) {
                return cluster.range(request).keyValues();
            }

            @Override
            public RangePages pages(RangeRequest request) {
                return cluster.pages(request);
            }
        };
    }
}

package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import java.util.List;
import java.util.function.UnaryOperator;

/** Reads ranges of keys, from a cluster or from a snapshot. */
interface KeyReader {

    List<KeyValue> range(RangeRequest request);

    /** For a range of any size. The caller closes the result. */
    RangePages pages(RangeRequest request);

    static KeyReader of(Keys cluster) {
        return of(cluster, request -> request);
    }

    static KeyReader linearizable(Keys cluster) {
        return of(cluster, request -> request.withSerializable(false));
    }

    private static KeyReader of(Keys cluster, UnaryOperator<RangeRequest> adjusted) {
        return new KeyReader() {
            @Override
            public List<KeyValue> range(RangeRequest request) {
                return cluster.range(adjusted.apply(request)).keyValues();
            }

            @Override
            public RangePages pages(RangeRequest request) {
                return cluster.pages(adjusted.apply(request));
            }
        };
    }
}

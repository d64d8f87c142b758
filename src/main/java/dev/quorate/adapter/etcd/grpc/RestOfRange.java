package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangeRequest;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import java.util.List;

/**
 * The part of a range that has not been read yet.
 *
 * @param request starts at the next key, at the revision of the first page; its limit is the number of keys left
 * @param pageLimit maximum number of keys in a page
 */
record RestOfRange(RangeRequest request, long pageLimit) {

    static final int PAGE_BYTES = 3 << 20;
    private static final int GROWTH = 16;
    private static final int MAX_LIMIT = 50_000;

    boolean isEmpty() {
        return request.limit() <= 0;
    }

    /** What is left after {@code keyValues}, the next keys of the range. */
    RestOfRange after(List<KeyValue> keyValues) {
        KeyRange range = KeyRange.between(
                KeyRange.after(Responses.bytes(keyValues.getLast().getKey())),
                request.range().end());
        return new RestOfRange(request.withRange(range).withLimit(request.limit() - keyValues.size()), pageLimit);
    }

    /**
     * What is left after {@code page}. The size of {@code page} determines how many keys fit into the next one, of
     * about {@link #PAGE_BYTES}.
     */
    RestOfRange after(RangeResponse page) {
        if (page.getKvsCount() == 0) {
            return new RestOfRange(request.withLimit(0), pageLimit);
        }
        long fitting = (long) PAGE_BYTES * page.getKvsCount() / Math.max(1, page.getSerializedSize());
        long next = Math.clamp(fitting, 1, Math.min(pageLimit * GROWTH, MAX_LIMIT));
        return new RestOfRange(after(page.getKvsList()).request, next);
    }

    RangeRequest nextPage() {
        return request.withLimit(Math.min(pageLimit, request.limit()));
    }
}

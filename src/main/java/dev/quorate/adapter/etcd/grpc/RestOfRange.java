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
 * @param pageLimit maximum number of keys in the next page
 * @param ceiling what is known about large values ahead
 */
record RestOfRange(RangeRequest request, long pageLimit, Ceiling ceiling) {

    static final int PAGE_BYTES = 3 << 20;
    static final int MAX_PAGE_BYTES = 12 << 20;
    static final int GROWTH = 16;
    private static final int MAX_LIMIT = 50_000;

    /**
     * Keeps pages from growing again before they have passed the keys that did not fit. The member builds each answer that
     * is refused.
     *
     * @param limit of the keys in a page
     * @param untilLeft it applies while more keys than this are left
     */
    private record Ceiling(long limit, long untilLeft) {

        long at(long left) {
            return left > untilLeft ? limit : MAX_LIMIT;
        }
    }

    RestOfRange(RangeRequest request, long pageLimit) {
        this(request, pageLimit, new Ceiling(MAX_LIMIT, 0));
    }

    boolean isEmpty() {
        return request.limit() <= 0;
    }

    /** What is left after {@code keyValues}, the next keys of the range. */
    RestOfRange after(List<KeyValue> keyValues) {
        KeyRange range = KeyRange.between(
                KeyRange.after(Responses.bytes(keyValues.getLast().getKey())),
                request.range().end());
        return new RestOfRange(
                request.withRange(range).withLimit(request.limit() - keyValues.size()), pageLimit, ceiling);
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
        long asked = nextPage().limit();
        Ceiling known = page.getKvsCount() < asked ? new Ceiling(page.getKvsCount(), request.limit() - asked) : ceiling;
        RangeRequest left = after(page.getKvsList()).request;
        return new RestOfRange(
                left, Math.clamp(fitting, 1, Math.min(pageLimit * GROWTH, known.at(left.limit()))), known);
    }

    RangeRequest nextPage() {
        return request.withLimit(Math.min(pageLimit, request.limit()));
    }
}

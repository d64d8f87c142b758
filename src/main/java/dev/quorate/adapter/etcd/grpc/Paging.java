package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.environment.HeapLimit;
import io.etcd.jetcd.api.RangeResponse;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * Reads a range in pages, all at the revision of the first.
 *
 * @param whole answers a request in full
 * @param fetch answers a request with the keys that fit into a page
 * @param large reads the rest of a range that turns out to be large
 */
record Paging(
        Function<RangeRequest, RangeResponse> whole,
        Function<RangeRequest, RangeResponse> fetch,
        Function<RestOfRange, PageSource> large,
        RangeRequest request) {

    static final int FIRST_LIMIT = 64;

    /** From this size on a stream is worthwhile. */
    private static final int LARGE_BYTES = 4 << 20;

    RangePages open() {
        if (!divisible()) {
            RangeResponse all = whole.apply(request);
            return new RangePages(
                    Responses.header(all.getHeader()),
                    all.getCount(),
                    all.getMore(),
                    () -> converted(all.getKvsList()));
        }
        RangeResponse first = fetch.apply(request.withLimit(capped(FIRST_LIMIT, request.limit())));
        boolean cut = request.limit() > 0 && first.getCount() > request.limit();
        PageSource rest = restAfter(first);
        Walk walk = new Walk(first.getKvsList(), rest);
        return new RangePages(Responses.header(first.getHeader()), first.getCount(), cut, () -> walk, rest::close);
    }

    /** Whether the range can be read in pages. etcd sorts and filters only within one answer. */
    private boolean divisible() {
        return !request.range().isSingle()
                && !request.countOnly()
                && request.sortTarget() == RangeRequest.SortTarget.KEY
                && request.sortOrder() != RangeRequest.SortOrder.DESCEND
                && request.bounds().isNone();
    }

    private PageSource restAfter(RangeResponse first) {
        long revision =
                request.revision() > 0 ? request.revision() : first.getHeader().getRevision();
        long wanted = capped(first.getCount(), request.limit());
        RestOfRange rest = new RestOfRange(request.withRevision(revision).withLimit(wanted), FIRST_LIMIT).after(first);
        long bytes = rest.request().limit() * first.getSerializedSize() / Math.max(1, first.getKvsCount());
        return bytes > LARGE_BYTES ? large.apply(rest) : new FetchedPages(fetch, rest);
    }

    private static long capped(long limit, long max) {
        return max > 0 ? Math.min(limit, max) : limit;
    }

    private static Iterator<KeyValue> converted(List<io.etcd.jetcd.api.KeyValue> page) {
        return page.stream().map(Responses::keyValue).iterator();
    }

    private static final class Walk implements Iterator<KeyValue> {

        private final PageSource rest;
        private final HeapLimit heap = new HeapLimit();
        private Iterator<KeyValue> page;
        private long bytes;

        Walk(List<io.etcd.jetcd.api.KeyValue> first, PageSource rest) {
            this.page = converted(first);
            this.rest = rest;
        }

        @Override
        public boolean hasNext() {
            if (!page.hasNext()) {
                List<io.etcd.jetcd.api.KeyValue> next = rest.next();
                page = converted(next);
                bytes += next.stream()
                        .mapToLong(io.etcd.jetcd.api.KeyValue::getSerializedSize)
                        .sum();
                if (bytes > LARGE_BYTES) {
                    heap.enforce();
                }
            }
            return page.hasNext();
        }

        @Override
        public KeyValue next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return page.next();
        }
    }
}

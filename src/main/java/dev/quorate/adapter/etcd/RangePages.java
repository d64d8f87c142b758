package dev.quorate.adapter.etcd;

/**
 * A range read page by page at one revision, whatever its size. The header and the count are those of the first page.
 *
 * @param header of the first page
 * @param count of all keys in the range
 * @param more whether the request's limit left out keys
 * @param keyValues can be iterated only once; pages are fetched during the iteration
 * @param abandon cancels the fetching of pages that were not read
 */
public record RangePages(
        ResponseHeader header, long count, boolean more, Iterable<KeyValue> keyValues, Runnable abandon)
        implements AutoCloseable {

    /** A range that is already in memory. */
    public RangePages(ResponseHeader header, long count, boolean more, Iterable<KeyValue> keyValues) {
        this(header, count, more, keyValues, () -> {});
    }

    @Override
    public void close() {
        abandon.run();
    }
}

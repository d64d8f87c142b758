package dev.quorate.adapter.etcd;

/**
 * Reads one key or a range.
 *
 * @param limit maximum number of keys, 0 for all
 * @param revision to read at, 0 for the newest
 * @param serializable whether one member answers without a quorum, perhaps with stale data
 */
public record RangeRequest(
        KeyRange range,
        long limit,
        long revision,
        SortTarget sortTarget,
        SortOrder sortOrder,
        boolean serializable,
        boolean keysOnly,
        boolean countOnly,
        ModificationBounds bounds) {

    /** The linearizable read with which etcdctl checks an endpoint. Its key need not exist. */
    public static final RangeRequest HEALTH = of(KeyRange.single(Bytes.of("health")));

    public enum SortTarget {
        KEY,
        VERSION,
        CREATE,
        MODIFY,
        VALUE
    }

    public enum SortOrder {
        NONE,
        ASCEND,
        DESCEND
    }

    /** Selects only keys modified and created within these revisions; 0 means no bound. */
    public record ModificationBounds(
            long minModRevision, long maxModRevision, long minCreateRevision, long maxCreateRevision) {
        public static final ModificationBounds NONE = new ModificationBounds(0, 0, 0, 0);

        public boolean isNone() {
            return minModRevision == 0 && maxModRevision == 0 && minCreateRevision == 0 && maxCreateRevision == 0;
        }
    }

    /** Reads everything in {@code range} at the newest revision, in key order. */
    public static RangeRequest of(KeyRange range) {
        return new RangeRequest(
                range, 0, 0, SortTarget.KEY, SortOrder.NONE, false, false, false, ModificationBounds.NONE);
    }

    public RangeRequest withRange(KeyRange newRange) {
        return new RangeRequest(
                newRange, limit, revision, sortTarget, sortOrder, serializable, keysOnly, countOnly, bounds);
    }

    public RangeRequest withLimit(long newLimit) {
        return new RangeRequest(
                range, newLimit, revision, sortTarget, sortOrder, serializable, keysOnly, countOnly, bounds);
    }

    public RangeRequest withRevision(long newRevision) {
        return new RangeRequest(
                range, limit, newRevision, sortTarget, sortOrder, serializable, keysOnly, countOnly, bounds);
    }

    public RangeRequest withSerializable(boolean now) {
        return new RangeRequest(range, limit, revision, sortTarget, sortOrder, now, keysOnly, countOnly, bounds);
    }

    public RangeRequest withKeysOnly(boolean now) {
        return new RangeRequest(range, limit, revision, sortTarget, sortOrder, serializable, now, countOnly, bounds);
    }

    public RangeRequest withCountOnly(boolean now) {
        return new RangeRequest(range, limit, revision, sortTarget, sortOrder, serializable, keysOnly, now, bounds);
    }
}

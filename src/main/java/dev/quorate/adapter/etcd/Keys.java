package dev.quorate.adapter.etcd;

/** The key-value store. Reads fail over to another endpoint; a write is retried only if it certainly had no effect. */
public interface Keys {

    RangeResponse range(RangeRequest request);

    /**
     * Reads a range of any size in pages at one revision. A sorted or bounded request returns a single page, because
     * etcd sorts and filters only within one answer. Callers must close the result: the next page is fetched while one
     * is read.
     */
    RangePages pages(RangeRequest request);

    /**
     * The first {@code count} keys of a range, or a few more, without their values. They are read from one member
     * without a quorum. Members since etcd 3.7 do not count the remaining keys for this.
     */
    FirstKeys first(KeyRange range, int count);

    PutResponse put(PutRequest request);

    DeleteResponse delete(DeleteRequest request);

    TxnResponse transact(TxnRequest request);

    /**
     * Compacts the history up to {@code revision}. {@code physical} waits until the old revisions are removed from the
     * database.
     */
    ResponseHeader compact(long revision, boolean physical);
}

package dev.quorate.console.completion;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.DeleteResponse;
import dev.quorate.adapter.etcd.FirstKeys;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.PutResponse;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Key names in memory, which answers ranges as etcd does and remembers what that would have cost it. */
final class FakeKeys implements Keys {

    private final NavigableSet<Bytes> names = new TreeSet<>();
    int calls;
    long counted;

    FakeKeys add(String... keys) {
        for (String key : keys) {
            names.add(Bytes.of(key));
        }
        return this;
    }

    FakeKeys addBytes(byte[] key) {
        names.add(Bytes.of(key));
        return this;
    }

    @Override
    public FirstKeys first(KeyRange range, int count) {
        NavigableSet<Bytes> all = names.subSet(range.key(), true, range.end(), false);
        calls++;
        counted += all.size();
        List<Bytes> found = all.stream().limit(count).toList();
        return new FirstKeys(found, found.size() < all.size(), all.size());
    }

    @Override
    public RangeResponse range(RangeRequest request) {
        throw new UnsupportedOperationException("Tab reads no values");
    }

    @Override
    public RangePages pages(RangeRequest request) {
        throw new UnsupportedOperationException("Tab reads no whole range");
    }

    @Override
    public PutResponse put(PutRequest request) {
        throw new UnsupportedOperationException("Tab writes nothing");
    }

    @Override
    public DeleteResponse delete(DeleteRequest request) {
        throw new UnsupportedOperationException("Tab deletes nothing");
    }

    @Override
    public TxnResponse transact(TxnRequest request) {
        throw new UnsupportedOperationException("Tab writes nothing");
    }

    @Override
    public ResponseHeader compact(long revision, boolean physical) {
        throw new UnsupportedOperationException("Tab compacts nothing");
    }
}

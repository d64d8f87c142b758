package dev.quorate.change.step.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProveWritesTest {

    private static final Bytes FOREIGN = Bytes.of("quorate/check");

    @Test
    void leavesNoKeyBehindAndTouchesNoOtherWhenTheReadFails() {
        var keys = new UnreadableKeys();

        assertThatThrownBy(() -> ProveWrites.prove(keys, List.of(keys))).hasMessageContaining("request timed out");

        assertThat(keys.written).hasSize(1).doesNotContain(FOREIGN);
        assertThat(keys.present).containsExactly(FOREIGN);
    }

    /** Has one key already, takes writes, and fails to read. */
    private static final class UnreadableKeys implements Keys {

        private static final ResponseHeader HEADER = new ResponseHeader(1, 1, 1, 1);

        private final Set<Bytes> present = new HashSet<>(Set.of(FOREIGN));
        private final Set<Bytes> written = new HashSet<>();

        @Override
        public PutResponse put(PutRequest request) {
            written.add(request.key());
            present.add(request.key());
            return new PutResponse(HEADER, Optional.empty());
        }

        @Override
        public RangeResponse range(RangeRequest request) {
            throw OperatorException.of(ExitCode.ERROR, "etcdserver: request timed out");
        }

        @Override
        public DeleteResponse delete(DeleteRequest request) {
            boolean deleted = present.removeIf(request.range()::contains);
            return new DeleteResponse(HEADER, deleted ? 1 : 0, List.of());
        }

        @Override
        public RangePages pages(RangeRequest request) {
            throw new UnsupportedOperationException("one key has no pages");
        }

        @Override
        public FirstKeys first(KeyRange range, int count) {
            throw new UnsupportedOperationException("one key is read as a whole");
        }

        @Override
        public TxnResponse transact(TxnRequest request) {
            throw new UnsupportedOperationException("one key needs no transaction");
        }

        @Override
        public ResponseHeader compact(long revision, boolean physical) {
            throw new UnsupportedOperationException("the history stays");
        }
    }
}

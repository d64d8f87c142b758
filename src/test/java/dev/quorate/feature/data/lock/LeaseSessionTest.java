package dev.quorate.feature.data.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LeaseSessionTest {

    @Test
    void outlastsARenewalThatTimedOutDuringAnElection() {
        var leases = new RevokedAfterAnElection();

        try (LeaseSession session = LeaseSession.open(leases, 60)) {
            assertThatThrownBy(session::holdUntilInterrupted).hasMessageStartingWith("session expired");
        }

        assertThat(leases.renewals).hasValue(2);
    }

    /** The first renewal times out in etcd, and the second one finds that the lease is gone. */
    private static final class RevokedAfterAnElection implements Leases {

        private static final ResponseHeader HEADER = new ResponseHeader(1, 1, 1, 1);

        private final AtomicInteger renewals = new AtomicInteger();

        @Override
        public void keepAlive(long id, Predicate<KeptAlive> listener) {
            throw new UnsupportedOperationException("a session times each renewal");
        }

        @Override
        public Granted grant(long ttl, long id) {
            return new Granted(HEADER, 7, ttl);
        }

        @Override
        public ResponseHeader revoke(long id) {
            return HEADER;
        }

        @Override
        public TimeToLive timeToLive(long id, boolean keys) {
            throw new UnsupportedOperationException("a session does not ask for it");
        }

        @Override
        public LeaseList list() {
            throw new UnsupportedOperationException("a session lists no leases");
        }

        @Override
        public KeptAlive keepAliveOnce(long id) {
            if (renewals.incrementAndGet() == 1) {
                throw OperatorException.of(ExitCode.ERROR, "etcdserver: request timed out");
            }
            return new KeptAlive(HEADER, id, 0);
        }
    }
}

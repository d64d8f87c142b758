package dev.quorate.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Leases;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.WatchEvent;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LeaseTimesTest {
    private static final int LEASES = 20_100;

    @Test
    void findsTheTtlOfLeasesThatDidNotFitIntoItsQueue() throws Exception {
        LeaseTimes times = new LeaseTimes(new GrantedLeases());
        times.notice(LongStream.rangeClosed(1, LEASES)
                .mapToObj(id -> new WatchEvent(
                        WatchEvent.Type.PUT, new KeyValue(Bytes.of("key"), Bytes.EMPTY, 2, 2, 1, id), Optional.empty()))
                .toList());

        for (int asked = 0; asked < 20_000 + LEASES; asked++) {
            times.askNext();
        }

        assertThat(times.take()).hasSize(LEASES).containsEntry((long) LEASES, 900L);
    }

    private static final class GrantedLeases implements Leases {
        private static final ResponseHeader HEADER = new ResponseHeader(1, 1, 2, 2);

        @Override
        public Leases.TimeToLive timeToLive(long id, boolean keys) {
            return new Leases.TimeToLive(HEADER, id, 800, 900, List.of());
        }

        @Override
        public Leases.LeaseList list() {
            return new Leases.LeaseList(
                    HEADER, LongStream.rangeClosed(1, LEASES).boxed().toList());
        }

        @Override
        public Leases.Granted grant(long ttl, long id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ResponseHeader revoke(long id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Leases.KeptAlive keepAliveOnce(long id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void keepAlive(long id, Predicate<Leases.KeptAlive> listener) {
            throw new UnsupportedOperationException();
        }
    }
}

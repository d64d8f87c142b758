package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A request in the write-ahead log that can change keys or leases, or a part of one. */
sealed interface LoggedWrite {
    /** Itself and, of a transaction, the operations of both branches. */
    default Stream<LoggedWrite> parts() {
        return Stream.of(this);
    }

    default boolean mayChangeKeys() {
        return parts().anyMatch(
                        part -> part instanceof PutKey || part instanceof DeleteKeys || part instanceof RevokeLease);
    }

    /** The conditions of a transaction, and of those within it. */
    default Stream<KeyTest> conditions() {
        return Stream.empty();
    }

    /** @param keepsValue and {@code keepsLease} are {@code ignore_value} and {@code ignore_lease} of the request */
    record PutKey(Bytes key, ValueLocation value, long lease, boolean keepsValue, boolean keepsLease)
            implements LoggedWrite {}

    record DeleteKeys(KeyRange range) implements LoggedWrite {}

    /** Fails its whole transaction if the revision is compacted or in the future. */
    record ReadAtRevision() implements LoggedWrite {}

    record GrantLease(long id, long ttl) implements LoggedWrite {}

    record RevokeLease(long id) implements LoggedWrite {}

    record Branches(List<KeyTest> tests, List<LoggedWrite> success, List<LoggedWrite> failure) implements LoggedWrite {
        @Override
        public Stream<LoggedWrite> parts() {
            return Stream.concat(success.stream(), failure.stream()).flatMap(LoggedWrite::parts);
        }

        @Override
        public Stream<KeyTest> conditions() {
            return Stream.concat(
                    tests.stream(),
                    Stream.concat(success.stream(), failure.stream()).flatMap(LoggedWrite::conditions));
        }
    }

    /** A {@code Compare} of {@code rpc.proto}, with its numbers for the target and the result. */
    record KeyTest(KeyRange range, int target, int result, long number, Bytes value) {
        static final int VERSION = 0;
        static final int CREATED = 1;
        static final int MODIFIED = 2;
        static final int VALUE = 3;
        static final int EQUAL = 0;

        /** The revision that its client has seen; 0 if it names none. */
        long seenRevision() {
            boolean names = result == EQUAL && (target == CREATED || target == MODIFIED);
            return names && number < FoundChange.HIGHEST_REVISION ? number : 0;
        }

        /** @param key null if there is none */
        boolean holdsFor(@Nullable FoundChange key) {
            ValueLocation stored = key == null ? null : key.value();
            if (target == VALUE) {
                return stored != null && accepts(Bytes.wrap(stored.read()).compareTo(value));
            }
            return accepts(Long.compare(key == null ? 0 : numberOf(key), number));
        }

        private long numberOf(FoundChange key) {
            return switch (target) {
                case VERSION -> key.version();
                case CREATED -> key.created();
                case MODIFIED -> key.revision();
                default -> key.lease();
            };
        }

        private boolean accepts(int order) {
            return switch (result) {
                case EQUAL -> order == 0;
                case 1 -> order > 0;
                case 2 -> order < 0;
                default -> order != 0;
            };
        }
    }
}

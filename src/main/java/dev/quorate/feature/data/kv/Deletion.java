package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.etcd.UnexpectedResponse;
import dev.quorate.kernel.output.Quoting;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The keys that deleting a range removes.
 *
 * @param count number of keys
 * @param first the first key; empty if there is none
 * @param last the last key; empty if there is none
 */
record Deletion(long count, Bytes first, Bytes last) {

    static Deletion of(Keys keys, KeyRange range) {
        RangeResponse found = keys.range(RangeRequest.of(range).withLimit(1).withKeysOnly(true));
        if (found.count() == 0 || found.keyValues().isEmpty()) {
            return new Deletion(0, Bytes.EMPTY, Bytes.EMPTY);
        }
        Bytes first = found.keyValues().getFirst().key();
        if (found.count() == 1) {
            return new Deletion(1, first, first);
        }
        long revision = found.header().revision();
        return new Deletion(found.count(), first, LastKey.of(keys, range, first, revision));
    }

    /** Describes the deletion; {@code happens} is {@code will be deleted} or a similar phrase. */
    String summary(String happens) {
        if (count == 0) {
            return "no keys " + happens;
        }
        if (count == 1) {
            return "1 key " + happens + ": " + shown(first);
        }
        return String.format(Locale.ROOT, "%,d keys %s, from %s to %s", count, happens, shown(first), shown(last));
    }

    private static String shown(Bytes key) {
        String shown = Quoting.shown(key.unsafeArray());
        return shown.startsWith("$'") ? shown : '"' + shown + '"';
    }

    /**
     * Finds the last key of a range byte by byte, with requests for the first key from a given one on. If it were asked for the
     * last key directly, etcd would read and sort the whole range with its values.
     */
    private static final class LastKey {

        private final Keys keys;
        private final RangeRequest one;
        private Bytes last;

        private LastKey(Keys keys, RangeRequest one, Bytes first) {
            this.keys = keys;
            this.one = one;
            this.last = first;
        }

        /** @param first the first key of {@code range} at {@code revision} */
        static Bytes of(Keys keys, KeyRange range, Bytes first, long revision) {
            RangeRequest one =
                    RangeRequest.of(range).withLimit(1).withKeysOnly(true).withRevision(revision);
            return new LastKey(keys, one, first).find();
        }

        private Bytes find() {
            int position = 0;
            while (from(KeyRange.after(last)).isPresent()) {
                raise(position);
                position++;
            }
            return last;
        }

        /** Moves on to a key with the greatest byte at {@code position} among those with the same bytes before it. */
        private void raise(int position) {
            int known = position < last.length() ? last.unsafeArray()[position] & 0xff : -1;
            int limit = 0x100;
            while (known + 1 < limit) {
                int middle = (known + limit) / 2;
                byte[] probe = Arrays.copyOf(last.unsafeArray(), position + 1);
                probe[position] = (byte) middle;
                Optional<Bytes> found = from(Bytes.wrap(probe));
                if (found.isPresent()) {
                    last = found.get();
                    known = last.unsafeArray()[position] & 0xff;
                } else {
                    limit = middle;
                }
            }
        }

        private Optional<Bytes> from(Bytes begin) {
            KeyRange rest = KeyRange.between(begin, one.range().end());
            boolean open = one.range().end().equals(KeyRange.all().end());
            if (!open && begin.compareTo(rest.end()) >= 0) {
                return Optional.empty();
            }
            Optional<Bytes> found = keys.range(one.withRange(rest)).keyValues().stream()
                    .map(keyValue -> keyValue.key())
                    .findFirst();
            if (found.isPresent() && found.get().compareTo(begin) < 0) {
                throw UnexpectedResponse.of("a key that precedes the requested range");
            }
            return found;
        }
    }
}

package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How a salvaged database may differ from the one that was damaged. Any other key is as it was, except that old values have no
 * checksum.
 *
 * @param lostKeys compacted revisions that are not complete. A key that was last written in them may be missing
 * @param lostChanges other revisions that are not complete. A key that was not written after them may be missing, out of date or deleted
 * @param missing the keys of which only the name is left
 * @param uncertain in the order of their names
 * @param others what concerns leases, users and roles, and the salvage as a whole
 */
public record SalvageLoss(
        List<Revisions> lostKeys,
        List<Revisions> lostChanges,
        List<Bytes> missing,
        List<UncertainKey> uncertain,
        List<String> others) {
    SalvageLoss noting(List<String> statements) {
        return new SalvageLoss(
                lostKeys,
                lostChanges,
                missing,
                uncertain,
                Stream.concat(others.stream(), statements.stream()).toList());
    }

    /** The same loss, if the result does not have the uncertain keys that {@code omitted} selects. */
    public SalvageLoss omitting(Predicate<Bytes> omitted) {
        List<UncertainKey> keys = uncertain.stream()
                .map(key -> omitted.test(key.key()) ? new UncertainKey(key.key(), 0, key.doubt()) : key)
                .toList();
        return new SalvageLoss(lostKeys, lostChanges, missing, keys, others);
    }

    /** Both bounds are inclusive. */
    public record Revisions(long first, long last) {

        /** The {@link #last} of a range that has no end. */
        public static final long OPEN = RevisionRanges.OPEN;

        /** The first write of a cluster has revision 2. */
        public boolean isEverything() {
            return first <= 2 && last == OPEN;
        }
        /** {@code 12 to 40}, {@code 12 and later}. */
        public String text() {
            if (last == RevisionRanges.OPEN) {
                return first + " and later";
            }
            return first == last ? Long.toString(first) : first + " to " + last;
        }
    }

    /** @param revision of the key in the result; 0 if the result does not have it */
    public record UncertainKey(Bytes key, long revision, Doubt doubt) {}
}

package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.datadir.HeldKeys;

/**
 * How the keys of old data relate to those of a cluster.
 *
 * @param absent how many of the keys the cluster does not have with the same value and revisions
 * @param contradicted whether it has a key from before the revision of the old data which that lacks, or has in another version
 * @param related whether a key without a lease has existed in both since the same revision, or the old data has no such key
 */
record KeyComparison(long absent, boolean contradicted, boolean related) {

    /** @param revision that of {@code old} */
    static KeyComparison of(HeldKeys old, long revision, Iterable<KeyValue> cluster) {
        long same = 0;
        boolean contradicted = false;
        boolean related = old.versions().values().stream().allMatch(HeldKeys.Version::leased);
        for (KeyValue key : cluster) {
            if (key.createRevision() > revision) {
                continue;
            }
            HeldKeys.Version held = old.versions().get(HeldKeys.nameOf(key));
            if (held == null || held.created() != key.createRevision()) {
                contradicted = true;
                continue;
            }
            related |= !held.leased();
            if (held.equals(HeldKeys.Version.of(key))) {
                same++;
            } else if (key.modRevision() <= revision) {
                contradicted = true;
            }
        }
        return new KeyComparison(old.versions().size() - same, contradicted, related);
    }
}

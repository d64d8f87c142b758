package dev.quorate.format.salvage;

import java.util.Comparator;

/**
 * How much an inexact salvage has got. More is better.
 *
 * @param certainKeys those that its loss does not put in doubt
 * @param completeUpTo the revision after which any change may be lost
 * @param likelyKeys those that are not listed as uncertain
 */
public record SalvageYield(long certainKeys, long completeUpTo, long likelyKeys) implements Comparable<SalvageYield> {

    private static final Comparator<SalvageYield> ORDER = Comparator.comparingLong(SalvageYield::certainKeys)
            .thenComparingLong(SalvageYield::completeUpTo)
            .thenComparingLong(SalvageYield::likelyKeys);

    @Override
    public int compareTo(SalvageYield other) {
        return ORDER.compare(this, other);
    }
}

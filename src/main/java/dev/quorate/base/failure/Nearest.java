package dev.quorate.base.failure;

import java.util.Collection;
import java.util.Optional;
import org.jline.utils.Levenshtein;

/** Finds the word that was probably meant, by Damerau-Levenshtein distance: swapping two adjacent characters is one edit. */
public final class Nearest {

    private Nearest() {}

    /** The candidate with the fewest edits, if they are few for its length or {@code typed} is its beginning. */
    public static Optional<String> to(String typed, Collection<String> candidates) {
        String best = null;
        int fewest = Integer.MAX_VALUE;
        for (String candidate : candidates) {
            int tolerated = tolerated(typed, candidate);
            if (Math.abs(typed.length() - candidate.length()) > tolerated) {
                continue;
            }
            int slips = Levenshtein.distance(typed, candidate, 1, 1, 1, 1);
            if (slips < fewest && slips <= tolerated) {
                best = candidate;
                fewest = slips;
            }
        }
        return Optional.ofNullable(best);
    }

    private static int tolerated(String typed, String candidate) {
        if (candidate.length() > 2 && typed.length() > 2 && candidate.startsWith(typed)) {
            return candidate.length();
        }
        return Math.max(1, Math.min(typed.length(), candidate.length()) / 3);
    }
}

package dev.quorate.format.salvage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A revision, and the logged write that made it.
 *
 * @param position among the writes of the log
 */
record Anchor(long revision, int position) {
    /** Those whose key and value occur once in the database and once in the log, and that agree with each other. In order. */
    static List<Anchor> allOf(FoundHistory history, WriteLog log) {
        Map<Integer, Long> revisions = new HashMap<>();
        List<Anchor> found = new ArrayList<>();
        for (FoundChange change : history.all()) {
            int position = log.sourceOf(change);
            if (position < 0 || log.repeatsValueOf(change.key())) {
                continue;
            }
            revisions.merge(position, change.revision(), (one, other) -> one.equals(other) ? one : -1);
            if (found.isEmpty() || found.getLast().revision != change.revision()) {
                found.add(new Anchor(change.revision(), position));
            }
        }
        found.removeIf(anchor -> revisions.getOrDefault(anchor.position, -1L) < 0);
        return longestChain(found);
    }

    /** A write makes at most one revision, so this number never falls. */
    private long idleWrites() {
        return position - revision;
    }

    private static List<Anchor> longestChain(List<Anchor> anchors) {
        int[] previous = new int[anchors.size()];
        int[] ends = new int[anchors.size()];
        int longest = 0;
        for (int index = 0; index < anchors.size(); index++) {
            long idle = anchors.get(index).idleWrites();
            int length =
                    Bisection.first(longest, each -> anchors.get(ends[each]).idleWrites() > idle);
            previous[index] = length == 0 ? -1 : ends[length - 1];
            ends[length] = index;
            longest = Math.max(longest, length + 1);
        }
        List<Anchor> chain = new ArrayList<>();
        for (int index = longest == 0 ? -1 : ends[longest - 1]; index >= 0; index = previous[index]) {
            chain.add(anchors.get(index));
        }
        return List.copyOf(chain.reversed());
    }
}

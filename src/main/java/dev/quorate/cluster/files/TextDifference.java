package dev.quorate.cluster.files;

import dev.quorate.kernel.plan.Change;
import java.util.ArrayList;
import java.util.List;

/** The lines that a file would lose and gain. For files of up to some hundred lines. */
public final class TextDifference {

    private TextDifference() {}

    public static List<Change> of(String before, String after) {
        List<String> old = before.lines().toList();
        List<String> fresh = after.lines().toList();
        int[][] common = commonLengths(old, fresh);
        List<Change> difference = new ArrayList<>();
        int i = 0;
        int j = 0;
        while (i < old.size() || j < fresh.size()) {
            if (i < old.size() && j < fresh.size() && old.get(i).equals(fresh.get(j))) {
                i++;
                j++;
            } else if (j == fresh.size() || (i < old.size() && common[i + 1][j] >= common[i][j + 1])) {
                difference.add(Change.removed(old.get(i++)));
            } else {
                difference.add(Change.added(fresh.get(j++)));
            }
        }
        return difference;
    }

    /** The length of the longest common subsequence of the remaining lines, from each pair of lines on. */
    private static int[][] commonLengths(List<String> old, List<String> fresh) {
        int[][] lengths = new int[old.size() + 1][fresh.size() + 1];
        for (int i = old.size() - 1; i >= 0; i--) {
            for (int j = fresh.size() - 1; j >= 0; j--) {
                lengths[i][j] = old.get(i).equals(fresh.get(j))
                        ? lengths[i + 1][j + 1] + 1
                        : Math.max(lengths[i + 1][j], lengths[i][j + 1]);
            }
        }
        return lengths;
    }
}

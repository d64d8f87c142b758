package dev.quorate.feature.practice.drill;

import java.util.List;

/**
 * One thing that must be true after a repair.
 *
 * @param found what was seen
 */
record DrillResult(String check, boolean passed, String found) {

    static boolean allPassed(List<DrillResult> results) {
        return results.stream().allMatch(DrillResult::passed);
    }
}

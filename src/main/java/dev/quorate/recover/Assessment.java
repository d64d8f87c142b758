package dev.quorate.recover;

import java.util.List;

/**
 * What is wrong with a cluster, and what to do.
 *
 * @param reasons the facts it follows from, besides the condition of each member
 * @param advice the recommended command first, then the alternatives; empty if there is nothing to do
 */
record Assessment(ClusterEvidence evidence, ClusterCondition condition, List<String> reasons, List<Advice> advice) {

    Assessment {
        reasons = List.copyOf(reasons);
        advice = List.copyOf(advice);
    }
}

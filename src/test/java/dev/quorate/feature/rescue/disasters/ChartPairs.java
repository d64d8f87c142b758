package dev.quorate.feature.rescue.disasters;

import dev.quorate.testing.hosts.Chart;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses the charts of each test in {@link StatefulSetRepairsIT}, so that every test runs and every chart meets every kind of repair. */
final class ChartPairs {

    static final List<Chart> CHARTS = List.of(Chart.GUIDE_TLS, Chart.BITNAMI_10, Chart.BITNAMI_12);

    /** The tests, by where the data comes from: the other members, a survivor, a backup, or nowhere because it stays. */
    static final List<List<String>> KINDS = List.of(
            List.of("replacesALostVolume", "rebuildsADamagedMember"),
            List.of("recoversALostQuorum", "repairsTheOnlyMember", "continuesAKilledRepair"),
            List.of(
                    "restoresASnapshotWhenAllDataIsDestroyed",
                    "restoresToATime",
                    "aColleagueContinuesAnInterruptedRestore"),
            List.of("freesSpace", "examinesAndRestartsAHealthyRelease"));

    private ChartPairs() {}

    /** @param turn shifts the charts among the tests of a kind, so that all combinations run in the course of several runs */
    static List<Chart> of(String test, int turn) {
        List<String> kind = KINDS.stream()
                .filter(tests -> tests.contains(test))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("add " + test + " to ChartPairs.KINDS"));
        return IntStream.range(0, Math.max(CHARTS.size(), kind.size()))
                .filter(index -> kind.get(index % kind.size()).equals(test))
                .mapToObj(index -> CHARTS.get((index + turn) % CHARTS.size()))
                .toList();
    }
}

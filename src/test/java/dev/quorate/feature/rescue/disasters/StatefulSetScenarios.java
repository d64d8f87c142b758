package dev.quorate.feature.rescue.disasters;

import dev.quorate.feature.rescue.disasters.Fault.Kind;
import dev.quorate.testing.hosts.Chart;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Scenarios for the pods of a Helm release. They share one node, so no fault concerns a host or the network. */
final class StatefulSetScenarios {
    private static final List<Chart> CHARTS =
            List.of(Chart.GUIDE, Chart.GUIDE_TLS, Chart.BITNAMI_10, Chart.GUIDE, Chart.BITNAMI_12);
    private static final int MAX_FAULTS = 2;

    private StatefulSetScenarios() {}

    static Scenario generated(long seed) {
        var random = new SplittableRandom(seed);
        Scenario drawn = Stream.generate(() -> Scenario.of(random.nextLong(), false))
                .filter(scenario ->
                        scenario.members().size() <= 3 && scenario.faults().size() <= MAX_FAULTS)
                .filter(scenario -> scenario.faults().stream().allMatch(StatefulSetScenarios::isPossible))
                .findFirst()
                .orElseThrow();
        List<Fault> faults = drawn.faults().stream()
                .map(fault -> fault(
                        fault.kind(),
                        fault.part(),
                        fault.detail(),
                        fault.victims().stream()
                                .mapToInt(drawn.members()::indexOf)
                                .toArray()))
                .toList();
        return of(CHARTS.get((int) (seed % CHARTS.size())), drawn.members().size(), drawn.backup(), faults);
    }

    private static boolean isPossible(Fault fault) {
        return fault.kind().changesFiles() || fault.kind() == Kind.KILLED_CONSOLE || fault.kind() == Kind.LEARNER;
    }

    /** The kubelet starts every member again that a fault has killed. */
    static Fault fault(Kind kind, Fault.Part part, int detail, int... ordinals) {
        return new Fault(kind, part, pods(IntStream.of(ordinals)), kind.kills(), detail);
    }

    static Scenario of(Chart chart, int replicas, boolean backup, List<Fault> faults) {
        var layout = new Scenario.Layout(
                chart.id(),
                chart == Chart.GUIDE_TLS ? "one-for-all" : "",
                chart.isBitnami() ? Scenario.Storage.PLAIN : Scenario.Storage.SEPARATE_LOG,
                faults.stream()
                        .anyMatch(fault -> fault.kind().changesFiles() && fault.part() == Fault.Part.RAFT_SNAPSHOT),
                false);
        Scenario.Login login = chart.isBitnami() ? Scenario.Login.PASSWORD : Scenario.Login.NONE;
        return new Scenario(chart.etcdVersion(), pods(IntStream.range(0, replicas)), layout, login, backup, faults);
    }

    private static List<String> pods(IntStream ordinals) {
        return ordinals.mapToObj(ordinal -> "etcd-" + ordinal).toList();
    }
}

package dev.quorate.feature.rescue.disasters;

import dev.quorate.testing.SeedList;
import dev.quorate.testing.hosts.StatefulSetNode;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** {@code recover} is followed literally after generated faults of members that are the pods of a StatefulSet. */
@Tag("hosts")
@Tag("long")
class GeneratedDisastersInStatefulSetsIT {
    private final StatefulSetNode node = StatefulSetNode.start();

    @AutoClose
    private final Seeds seeds = new Seeds(
            "statefulset-",
            StatefulSetScenarios::generated,
            Integer.getInteger("together", 2),
            (scenario, home) -> new StatefulSetSite(node, scenario, home));

    @TestFactory
    Stream<DynamicTest> manySeeds() {
        return seeds.tests(SeedList.drawn(getClass(), 4, 19, 475161));
    }
}

package dev.quorate.feature.rescue.disasters;

import dev.quorate.testing.SeedList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** {@code recover} is followed literally after generated faults of processes on this machine. */
class GeneratedDisastersIT {

    @AutoClose
    private final Seeds seeds = new Seeds(
            false,
            Integer.getInteger("together", 8),
            (scenario, home) -> new SandboxSite(Lab.clusterIn(home), scenario.members()));

    @Timeout(15 * 60) // the seeds run at the same time, so the first test waits for several
    @TestFactory
    Stream<DynamicTest> fixedSeeds() {
        return seeds.tests(SeedList.chosen("37,44,47,48,50,54,57,59"));
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> manySeeds() {
        return seeds.tests(SeedList.drawn(
                getClass(),
                30,
                29,
                110,
                143,
                132341,
                149338,
                151844,
                151847,
                151857,
                339234,
                355653,
                478699,
                573058,
                672500,
                700669));
    }
}

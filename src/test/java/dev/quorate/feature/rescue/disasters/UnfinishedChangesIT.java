package dev.quorate.feature.rescue.disasters;

import dev.quorate.testing.SeedList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** An operation stops halfway, something else happens, {@code recover} is followed literally, and then the operation is ended. */
class UnfinishedChangesIT {

    @AutoClose
    private final Seeds seeds = new Seeds(
            "unfinished-",
            Change::scenario,
            Integer.getInteger("together", 3),
            (_, home) -> new SandboxSite(Lab.clusterIn(home), List.of("etcd1", "etcd2", "etcd3", Halfway.FOURTH)));

    @Timeout(15 * 60) // the seeds run at the same time, so the first test waits for several
    @TestFactory
    Stream<DynamicTest> fixedSeeds() {
        return seeds.tests(SeedList.chosen("16,5,6,10,24,26"));
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> manySeeds() {
        return seeds.tests(SeedList.drawn(getClass(), 40, 3, 8, 28, 32, 168, 516988, 523004, 683308, 719828, 889675));
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> aColleagueTakesOver() {
        long first = Change.FIRST_TAKEOVER;
        return seeds.tests(SeedList.chosen(first + "-" + (first + 17) + ",1000214,1000266,1000789"));
    }
}

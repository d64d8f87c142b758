package dev.quorate.feature.rescue.disasters;

import dev.quorate.testing.SeedList;
import dev.quorate.testing.hosts.TestHosts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** One cluster goes through a {@link History}. A seed that is divisible by three runs on hosts with SSH aliases, the others on processes. */
@Tag("hosts")
@Tag("long")
@Timeout(40 * 60)
class ClusterHistoriesIT {

    private final AtomicInteger sets = new AtomicInteger();
    private final ThreadLocal<Integer> set = ThreadLocal.withInitial(sets::incrementAndGet);

    @AutoClose
    private final Seeds onProcesses = seeds(
            (_, home) -> new SandboxSite(Lab.clusterIn(home), List.of("etcd1", "etcd2", "etcd3", Halfway.FOURTH)), 2);

    @AutoClose
    private final Seeds onHosts =
            seeds((_, home) -> new AliasSite(TestHosts.fresh(AliasSite.HOSTS, set.get()), home), 1);

    /** More seeds at a time starve the members of a machine with two cores, which {@code recover} then reports. */
    private static Seeds seeds(Seeds.Sites sites, int together) {
        return new Seeds(
                "history-", seed -> History.of(seed).scenario(), Integer.getInteger("together", together), sites);
    }

    /** Of the fixed seeds, two run on processes and one on hosts. */
    @TestFactory
    Stream<DynamicTest> manySeeds() {
        Map<Boolean, List<Long>> seeds = SeedList.drawn(getClass(), 1, 1, 3, 890012).stream()
                .collect(Collectors.partitioningBy(seed -> seed % 3 == 0));
        Duration limit = Duration.ofMinutes(40);
        return Stream.concat(
                onProcesses.tests(seeds.get(false), HistoryTrial::run, limit),
                onHosts.tests(seeds.get(true), HistoryTrial::run, limit));
    }
}

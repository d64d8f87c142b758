package dev.quorate.feature.rescue.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.rescue.mistakes.Trial.Outcome;
import dev.quorate.feature.rescue.mistakes.Trial.Result;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.hosts.TestHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Measures how many generated mistakes README's line repairs, and how often it is honest. */
@Tag("hosts")
class OperatorMistakesIT {

    /** The seeds that are known to be repaired and honest. */
    private static final long[] KNOWN = {
        1003, 1004, 1005, 1007, 1008, 2003, 2014, 3004, 3011, 3031, 4009, 4016, 4023, 4040, 6002, 6005, 6011, 6035,
        7002, 7005, 7022, 7023, 8005, 8010, 8016, 8018, 8025, 9012, 9021, 11005, 11027, 12004, 12018, 12857, 13010,
                311117
    };

    private static final long[] IN_CI = {4003, 3020};

    private static final Path SCREENS = Path.of("target", "mistakes");

    private final Map<Long, Result> results = new ConcurrentSkipListMap<>();

    /** A new cluster with TLS that never formed, and a host that runs alone after its removal. */
    @Test
    void repairsAFewSeeds(@TempDir Path scratch) throws Exception {
        run(LongStream.of(IN_CI).boxed().toList(), scratch);
    }

    @Test
    @Tag("long")
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void losesNoKeysAndRepairsTheKnownSeeds(@TempDir Path scratch) throws Exception {
        run(SeedList.drawn(getClass(), 10, KNOWN), scratch);
    }

    private void run(List<Long> drawn, Path scratch) throws Exception {
        TestHosts.fresh(1, 1); // skips the test where hosts cannot boot
        Files.createDirectories(SCREENS);
        Queue<Long> seeds = new ConcurrentLinkedQueue<>(drawn);

        try (var threads = Executors.newCachedThreadPool()) {
            List<Callable<Boolean>> sets = IntStream.rangeClosed(1, Integer.getInteger("together", 2))
                    .<Callable<Boolean>>mapToObj(set -> () -> work(seeds, set, scratch))
                    .toList();
            for (Future<Boolean> set : threads.invokeAll(sets)) {
                set.get();
            }
        }
        printTotals();

        assertThat(results).allSatisfy((seed, result) -> {
            assertThat(result.lostKeys()).as("seed %d has lost keys", seed).isFalse();
            if (LongStream.concat(LongStream.of(KNOWN), LongStream.of(IN_CI)).anyMatch(known -> known == seed)) {
                assertThat(result.outcome()).as("seed %d", seed).isEqualTo(Outcome.REPAIRED);
                assertThat(result.faults()).as("seed %d", seed).isEmpty();
            }
        });
    }

    private boolean work(Queue<Long> seeds, int set, Path scratch) throws IOException, InterruptedException {
        for (Long seed = seeds.poll(); seed != null; seed = seeds.poll()) {
            Story story = Story.of(seed);
            Result result;
            try {
                TestHosts hosts = TestHosts.fresh(story.hosts(), set);
                result = new Trial(story, hosts, scratch.resolve("" + seed), SCREENS.resolve(seed + ".txt")).run();
            } catch (IllegalStateException | ConditionTimeoutException e) {
                String reason = e.toString().lines().findFirst().orElseThrow();
                result = new Result(Outcome.NO_RESULT, false, List.of(), List.of(reason));
            }
            results.put(seed, result);
            System.out.printf("seed %d | %s | %s%n", seed, story, result);
        }
        return true;
    }

    private void printTotals() {
        for (Outcome outcome : Outcome.values()) {
            List<Result> such = results.values().stream()
                    .filter(result -> result.outcome() == outcome)
                    .toList();
            long honest = such.stream().filter(Result::honest).count();
            System.out.printf(
                    "%s: %d%s%n",
                    Mistake.word(outcome), such.size(), outcome == Outcome.NO_RESULT ? "" : ", honest: " + honest);
        }
        System.out.println("The screens are in " + SCREENS);
    }
}

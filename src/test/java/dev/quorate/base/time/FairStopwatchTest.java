package dev.quorate.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FairStopwatchTest {

    private static final Duration PAUSE = Duration.ofMillis(90);

    @TempDir
    private Path threads;

    @Test
    void leavesOutTheTimeAThreadWaitedForAProcessor() throws Exception {
        waited("1", Duration.ofSeconds(5));
        waited("2", Duration.ofSeconds(5));
        long start = System.nanoTime();
        FairStopwatch watch = FairStopwatch.of(threads);

        waited("2", Duration.ofMillis(5030));
        Sleeper.real().sleep(PAUSE);

        Duration fair = watch.elapsed();
        Duration all = Duration.ofNanos(System.nanoTime() - start);
        assertThat(fair).isBetween(PAUSE.minusMillis(30), all.minusMillis(30));
    }

    @Test
    void countsAPartOfTheTimeHoweverLongAThreadWaited() throws Exception {
        FairStopwatch watch = FairStopwatch.of(threads);

        waited("1", Duration.ofHours(1));
        Sleeper.real().sleep(PAUSE);

        assertThat(watch.elapsed()).isGreaterThanOrEqualTo(PAUSE.dividedBy(3));
    }

    @Test
    void excludesTheWorkOfAProcessThatIsStillStarting() throws Exception {
        long start = System.nanoTime();
        FairStopwatch watch = FairStopwatch.of(threads);

        write("1", Duration.ofSeconds(3), Duration.ofHours(1));
        Sleeper.real().sleep(PAUSE);
        Duration fair = watch.elapsed();
        Duration all = Duration.ofNanos(System.nanoTime() - start);

        assertThat(fair).isPositive().isLessThan(all.dividedBy(10));
    }

    @Test
    void countsAllTimeWhereTheSystemDoesNotTell() throws Exception {
        FairStopwatch watch = FairStopwatch.of(threads.resolve("none"));

        Sleeper.real().sleep(PAUSE);

        assertThat(watch.elapsed()).isGreaterThanOrEqualTo(PAUSE);
    }

    private void waited(String thread, Duration wait) throws IOException {
        write(thread, Duration.ofMinutes(1), wait);
    }

    private void write(String thread, Duration ran, Duration wait) throws IOException {
        Path directory = Files.createDirectories(threads.resolve(thread));
        Files.writeString(directory.resolve("schedstat"), ran.toNanos() + " " + wait.toNanos() + " 7\n");
    }
}

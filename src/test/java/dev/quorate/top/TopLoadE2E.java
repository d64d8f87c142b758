package dev.quorate.top;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.terminal.TerminalDriver;
import dev.quorate.time.Sleeper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code top} costs in the console, with seven members over mutual TLS. Prints its figures. */
@Tag("long")
class TopLoadE2E {

    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final Duration MEASURED = Duration.ofSeconds(60);

    @TempDir
    private Path home;

    @Test
    void drawsAFrameWithinATenthOfASecondOnATwentiethOfACore() throws Exception {
        try (EtcdCluster etcd =
                        EtcdCluster.of(EtcdBinaries.V3_6).members(7).mutualTls().start();
                TerminalDriver console = console(etcd)) {
            console.await("7/7");
            console.enter("top").await("quorum 7/7");
            Sleeper.real().sleep(WARM_UP);

            Duration before = processorTime();
            Sleeper.real().sleep(MEASURED);
            double percent = 100.0 * processorTime().minus(before).toMillis() / MEASURED.toMillis();
            etcd.server(0).kill();
            etcd.server(1).freeze();
            console.await("quorum 5/7");
            long frame = slowestFrame(console);

            System.out.printf("top: %.1f %% of a core, slowest of 20 frames %d ms%n", percent, frame);
            assertThat(percent).isLessThan(5);
            assertThat(frame).isLessThan(100);
        }
    }

    private TerminalDriver console(EtcdCluster etcd) throws IOException {
        return TerminalDriver.program(Stream.concat(Stream.of("scripts/quorate"), etcd.etcdctlFlags().stream())
                        .toList())
                .environment("QUORATE_HOME", home.toString())
                .environment("QUORATE_JAVA_OPTIONS", null)
                .size(200, 40)
                .patience(Duration.ofSeconds(90))
                .start();
    }

    /** Milliseconds from a key to the frame that shows its effect. */
    private static long slowestFrame(TerminalDriver console) throws InterruptedException {
        long slowest = 0;
        for (int frame = 0; frame < 20; frame++) {
            boolean paused = frame % 2 == 0;
            long begin = System.nanoTime();
            console.type("p").await("the next frame", screen -> screen.contains("PAUSED") == paused);
            slowest = Math.max(slowest, System.nanoTime() - begin);
        }
        return Duration.ofNanos(slowest).toMillis();
    }

    private static Duration processorTime() {
        return ProcessHandle.current()
                .descendants()
                .map(ProcessHandle::info)
                .filter(info -> info.command().orElse("").endsWith("java"))
                .findFirst()
                .flatMap(ProcessHandle.Info::totalCpuDuration)
                .orElseThrow();
    }
}

package dev.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.time.Polling;
import dev.quorate.time.Sleeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watch whose member is shut down, while the history is compacted. */
class WatchResumptionIT {

    @TempDir
    private Path home;

    @Test
    void survivesTheShutdownAndAnnouncesTheGap() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_7).mutualTls().start()) {
            EtcdServer member = etcd.server(0);
            new Program(home).run(words(etcd.etcdctlFlags(), "put", "k", "first"));
            Program.Running watch = new Program(home).start(words(etcd.etcdctlFlags(), "watch", "k", "--rev=2"));
            assertThat(new Polling(Sleeper.real(), Duration.ofMinutes(1), Duration.ofMillis(50))
                            .until(() -> watch.written().contains("first")))
                    .isTrue();

            ProcessHandle process = ProcessHandle.of(member.pid()).orElseThrow();
            process.destroy();
            process.onExit().get(1, TimeUnit.MINUTES);
            String elsewhere = "http://127.0.0.1:" + EtcdServer.freePort("127.0.0.1");
            member.startWith("--listen-client-urls=" + elsewhere);
            member.awaitHealthy();
            assertThat(new Program(home)
                            .run(
                                    "--endpoints",
                                    elsewhere,
                                    "-c",
                                    "put k 3; put k 4; put k 5; compact 5 --physical --yes")
                            .status())
                    .isZero();
            member.kill();
            member.start();
            member.awaitHealthy();

            assertThat(watch.result().error())
                    .startsWith("gap: changes from revision 3 to 5 may be missing, as the history was compacted");
            assertThat(watch.result().status()).isEqualTo(5);
        }
    }

    private static String[] words(List<String> flags, String... line) {
        return Stream.concat(flags.stream(), Stream.of(line)).toArray(String[]::new);
    }
}

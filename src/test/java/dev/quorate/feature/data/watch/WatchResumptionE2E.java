package dev.quorate.feature.data.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.quorate.Program;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watch whose member is shut down, while the history is compacted. */
class WatchResumptionE2E {

    @TempDir
    private Path home;

    @Test
    void announcesTheGapAndThenFailsForAProgramButContinuesAsARedirectedJob() throws Exception {
        File events = Files.createFile(home.resolve("events")).toFile();
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_7).mutualTls().start();
                TerminalDriver console = new BuiltProgram(home)
                        .console()
                        .patience(Duration.ofMinutes(1))
                        .start()) {
            new Program(home).run(words(etcd.etcdctlFlags(), "put", "k", "first"));
            Program.Running watch = new Program(home).start(words(etcd.etcdctlFlags(), "watch", "k", "--rev=2"));
            await(watch::written, "first");
            console.awaitCursorLine("quorate ›");
            console.enter("watch k --rev=2 " + String.join(" ", etcd.etcdctlFlags()) + " >> events &")
                    .await("[1] started");
            await(() -> contentOf(events), "first");

            compactUnseen(etcd.server(0));

            assertThat(watch.result().error())
                    .startsWith("gap: changes from revision 3 to 5 may be missing, as the history was compacted");
            assertThat(watch.result().status()).isEqualTo(5);
            new Program(home).run(words(etcd.etcdctlFlags(), "put", "k", "last"));
            await(() -> contentOf(events), "last\n");
            assertThat(events).hasContent("PUT\nk\nfirst\nPUT\nk\n5\nPUT\nk\nlast\n");
            console.enter("jobs | select progress").await("1 gap");
            console.enter("fg").await("gap: changes from revision 3 to 5");
        }
    }

    /** Writes revisions 3 to 5 and compacts them while the member listens on another port. */
    private void compactUnseen(EtcdServer member) throws Exception {
        ProcessHandle process = ProcessHandle.of(member.pid()).orElseThrow();
        process.destroy();
        process.onExit().get(1, TimeUnit.MINUTES);
        String elsewhere = "http://127.0.0.1:" + TestPorts.next("127.0.0.1");
        member.startWith("--listen-client-urls=" + elsewhere);
        member.awaitHealthy();
        assertThat(new Program(home)
                        .run("--endpoints", elsewhere, "-c", "put k 3; put k 4; put k 5; compact 5 --physical --yes")
                        .status())
                .isZero();
        member.kill();
        member.start();
        member.awaitHealthy();
    }

    private static void await(Supplier<String> written, String text) throws InterruptedException {
        new Polling(Sleeper.real(), Duration.ofMinutes(1), Duration.ofMillis(50))
                .until(() -> written.get().contains(text));
        assertThat(written.get()).contains(text);
    }

    private static String[] words(List<String> flags, String... line) {
        return Stream.concat(flags.stream(), Stream.of(line)).toArray(String[]::new);
    }
}

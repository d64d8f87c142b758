package dev.quorate.feature.data.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.quorate.Program;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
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
                        .timeout(Duration.ofMinutes(1))
                        .start()) {
            program(etcd).run("put", "k", "first");
            Program.Running watch = program(etcd).start("watch", "k", "--rev=2");
            watch.await("the first event")
                    .untilAsserted(() -> assertThat(watch.written()).contains("first"));
            console.awaitCursorLine("quorate ›");
            console.enter("watch k --rev=2 " + String.join(" ", etcd.etcdctlFlags()) + " >> events &")
                    .await("[1] started");
            awaitEvent(console, events, "first");

            compactUnseen(etcd.server(0));

            assertThat(watch.result().error())
                    .startsWith("gap: changes from revision 3 to 5 may be missing because the history was compacted");
            assertThat(watch.result().status()).isEqualTo(5);
            program(etcd).run("put", "k", "last");
            awaitEvent(console, events, "last\n");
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
        new Program(home)
                .succeeds("--endpoints", elsewhere, "-c", "put k 3; put k 4; put k 5; compact 5 --physical --yes");
        member.kill();
        member.start();
        member.awaitHealthy();
    }

    private static void awaitEvent(TerminalDriver console, File events, String text) {
        Waits.await(text)
                .failFast(() ->
                        assertThat(console.running()).as(console.transcript()).isTrue())
                .untilAsserted(() -> assertThat(contentOf(events)).contains(text));
    }

    private Program program(EtcdCluster etcd) {
        return new Program(home).withLeadingOptions(etcd.etcdctlFlags());
    }
}

package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a real process: a shell under the name of etcd. */
class ProcessFaultsTest {

    @TempDir
    Path directory;

    private Process process;

    @AfterEach
    void stop() throws IOException {
        process.destroyForcibly();
        Files.delete(directory.resolve("etcd"));
    }

    @Test
    void findsADatabaseThatWasDeletedUnderTheProcess() throws Exception {
        Path database = Files.createFile(
                Files.createDirectories(directory.resolve("member/snap")).resolve("db"));
        start("exec 3<member/snap/db; echo; read line");

        assertThat(faults()).doesNotContain(HostFact.Kind.AT_RISK, HostFact.Kind.LOG_BLOCKED);
        Files.delete(database);
        assertThat(problems()).anyMatch(found -> found.remedy().contains("copy /proc/" + process.pid() + "/fd/3 "));
    }

    @Test
    void findsALimitBelowTheSizeOfAWalFile() throws Exception {
        start("ulimit -f 100; echo; read line");

        assertThat(problems()).anyMatch(found -> found.remedy().contains("LimitFSIZE"));
    }

    @Test
    void countsWalFilesThatPileUp() throws Exception {
        start("exec 3>0.wal; touch 1.wal 2.wal 3.wal 4.wal 5.wal 6.wal; echo; read line");
        assertThat(faults()).doesNotContain(HostFact.Kind.UNUSUAL);

        Files.createFile(directory.resolve("7.wal"));

        assertThat(problems()).anyMatch(found -> found.what().contains("has 8 files"));
    }

    @Test
    void aPurgedWalFileIsNoFault() throws Exception {
        start("mkdir snap; exec 5>snap/db 3>0.wal 4>1.wal; rm 0.wal; echo; read line");

        assertThat(faults()).doesNotContain(HostFact.Kind.AT_RISK);
    }

    @Test
    void aLogThatNobodyReadsIsBlockedOrUnknown() throws Exception {
        start("echo; printf %200000s x >&2");
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        Waits.await("the shell waits")
                .until(() -> Files.readString(proc.resolve("stat")).contains(") S "));
        boolean hidden = !Files.exists(proc.resolve("wchan"))
                || Files.readString(proc.resolve("wchan")).equals("0");

        assertThat(faults())
                .containsAnyOf(HostFact.Kind.LOG_BLOCKED, hidden ? HostFact.Kind.UNKNOWN : HostFact.Kind.LOG_BLOCKED);
    }

    @Test
    void aProcessWithoutADatabaseIsUnknown() throws Exception {
        start("echo; read line");
        assertThat(faults()).contains(HostFact.Kind.FILES_UNKNOWN);
    }

    @Test
    void aScriptThatIsNamedLikeEtcdIsNotTakenForIt() throws Exception {
        process = new ProcessBuilder(Files.createSymbolicLink(directory.resolve("etcd"), Path.of("/bin/sh"))
                        .toString())
                .start();

        assertThat(problems()).isEmpty();
    }

    @Test
    void aProcessThatHasJustExitedDoesNotSeemToRunWithTheDefaults() throws Exception {
        start("exec 3<&0; ./etcd -c 'read line' <&3 & echo; exec sleep 60");
        Waits.await("the parent does not wait for its child")
                .until(() -> process.info().command().orElse("").endsWith("sleep"));
        ProcessHandle child = process.children().findFirst().orElseThrow();
        Path stat = Path.of("/proc", Long.toString(child.pid()), "stat");
        process.getOutputStream().close();
        Waits.await("the child has exited").until(() -> Files.readString(stat).contains(") Z "));

        assertThat(lines()).isEmpty();
    }

    private void start(String script) throws IOException, InterruptedException {
        Path etcd = directory.resolve("etcd");
        assertThat(new ProcessBuilder("cp", "/bin/sh", etcd.toString()).start().waitFor())
                .isZero();
        process = new ProcessBuilder(etcd.toString(), "-c", script)
                .directory(directory.toFile())
                .start();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
    }

    private List<HostFact.Kind> faults() throws InterruptedException {
        return problems().stream().map(HostFact::kind).toList();
    }

    private List<HostFact> problems() throws InterruptedException {
        return ProcessFaults.in(lines());
    }

    private List<String> lines() throws InterruptedException {
        Host host = new LocalHost("here", new Supervisor(Map.of(), Sleeper.real()));
        return host.run(SettingsProbe.PROCESS.reads(process.pid())).orThrow().lines();
    }
}

package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.testing.Waits;
import dev.quorate.testing.hosts.TestHosts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Files and services of a real host, where root has its say. */
@Tag("hosts")
@Timeout(600)
class SystemdHostIT {

    private static TestHosts hosts;

    @TempDir
    private Path home;

    private SshHosts connections;
    private Host host;

    @BeforeAll
    static void boot() {
        hosts = TestHosts.fresh(1);
    }

    @BeforeEach
    void connect() {
        SshFixture fixture = new SshFixture(hosts, home);
        connections = fixture.connections();
        host = connections.host(fixture.settings("etcd1", "root"));
    }

    @AfterEach
    void disconnect() {
        connections.close();
    }

    @Test
    void writesAFileWholeWithItsAccessAndReadsItBack() throws Exception {
        HostFiles files = host.files();
        Path path = Path.of("/var/lib/quorate test/it's a file");
        FileAccess access = FileAccess.of(0640).withOwner(Optional.of(new FileAccess.Owner("ops", "deploy")));
        files.delete(path.getParent());

        files.makeDirectory(path.getParent(), FileAccess.of(0750));
        files.write(path, bytes("first"), FileAccess.PUBLIC);
        files.write(path, bytes("second"), access);

        assertThat(files.read(path)).isEqualTo(bytes("second"));
        assertThat(files.stat(path)).hasValueSatisfying(facts -> {
            assertThat(access.heldBy(facts)).isTrue();
            assertThat(facts.kind()).isEqualTo(FileFacts.Kind.FILE);
            assertThat(facts.size()).isEqualTo(6);
        });
        assertThat(files.list(path.getParent())).containsExactly("it's a file");
        assertThat(files.stat(path.getParent()))
                .hasValueSatisfying(facts -> assertThat(facts.mode()).isEqualTo(0750));
        assertThat(files.sha256(path)).isEqualTo("16367aacb67a4a017c8da8ab95682ccb390863780f7114dda0a0e0c55644c7c4");
    }

    @Test
    void aFullDiskIsSaidAndLeavesNothingHalfWritten() {
        hosts.fill("etcd1", "/var/lib/full");
        try {
            assertThatThrownBy(() -> host.files().write(Path.of("/var/lib/full/x"), new byte[8192], FileAccess.PUBLIC))
                    .isInstanceOfSatisfying(OperatorException.class, e -> {
                        assertThat(e.failure().what())
                                .startsWith("cannot write /var/lib/full/x on etcd1: ")
                                .endsWith("No space left on device");
                        assertThat(e.failure().hint()).startsWith("free disk space on that host");
                    });
            assertThat(hosts.run("etcd1", "ls", "-A", "/var/lib/full").strip()).isEqualTo("ballast");
        } finally {
            hosts.empty("etcd1", "/var/lib/full");
        }
    }

    @Test
    void filesAreWrittenWithoutATemporaryDirectory() throws Exception {
        hosts.run("etcd1", "mount", "-o", "remount,noexec,ro", "/tmp");
        try {
            host.files().write(Path.of("/var/lib/x"), bytes("x"), FileAccess.PUBLIC);

            assertThat(host.run(ShellCommand.reads("cat", "/var/lib/x")).text()).isEqualTo("x");
        } finally {
            hosts.run("etcd1", "mount", "-o", "remount,exec,rw", "/tmp");
        }
    }

    @Test
    void stopsAnEtcdThatSurvivesItsStartScript() throws Exception {
        hosts.run("etcd1", "install", "-D", "/bin/sleep", "/opt/survivor/etcd");
        host.files()
                .write(
                        Path.of("/etc/systemd/system/survivor.service"),
                        bytes("[Service]\nKillMode=process\nExecStart=/bin/sh -c '/opt/survivor/etcd 600; exit'\n"),
                        FileAccess.PUBLIC);
        hosts.run("etcd1", "systemctl", "daemon-reload");
        host.services().start("survivor");
        ShellCommand search = ShellCommand.reads("pidof", "/opt/survivor/etcd");
        Waits.await("the child of the script").until(() -> host.run(search).succeeded());

        host.services().stop("survivor");

        assertThat(host.run(search).text()).isBlank();
    }

    @Test
    void readsTheLogFileOfAUnit() throws Exception {
        failing("writer", "StandardError=append:/var/log/writer\nExecStart=/bin/sh -c 'echo last words >&2; exit 1'");
        assertThat(host.services().logTail("writer", 10)).contains("last words");
    }

    @Test
    void findsWhatAUnitDeniesItsProgram() throws Exception {
        failing(
                "confined",
                "ProtectSystem=strict\nReadWritePaths=-/srv/open\nStateDirectory=own\nExecStartPre=-/bin/ls /none\nExecStartPre=/bin/false\nExecStart=/bin/true");
        assertThat(obstacles("/srv/closed"))
                .contains("restricted ProtectSystem=strict without ReadWritePaths=/srv/closed");
        assertThat(List.of(obstacles("/srv/open/data"), obstacles("/var/lib/own")))
                .containsOnly("failed-before /bin/false\n");
    }

    @Test
    void findsWhatKeepsAUnitFromRunningItsProgram() throws Exception {
        failing("confined", "EnvironmentFile=/none\nExecStart=/bin/true\n[Unit]\nAfter=slow.service");
        hosts.run(
                "etcd1",
                "sh",
                "-c",
                "install -D /dev/null /srv/moved/member/wal/0.wal && systemd-run --no-block -u slow -p Type=oneshot sleep 60 && systemctl start --no-block confined");
        String found = obstacles("/srv/moved");
        hosts.run("etcd1", "systemctl", "stop", "confined", "slow");

        assertThat(found).contains("no-variables /none", "waits-for slow.service", "other-log /srv/moved/member/wal");
    }

    @Test
    void doesNotTakeAStartScriptForEtcd() throws Exception {
        failing("confined", "ExecStart=/bin/sh -c 'echo no member ID; sleep 0.5; exit 1'");

        assertThat(obstacles("/srv")).contains("script-failed /bin/sh");
    }

    @Test
    void findsTheLastRunThatServed() throws Exception {
        String serving =
                "echo recognized and used environment variable ETCD_NAME=a; echo ready to serve client requests";
        hosts.run("etcd1", "touch", "/srv/before");
        failing("edited", "ExecStart=/bin/sh -c '" + serving + "; journalctl --sync; sleep 1; exit 1'");
        ShellCommand search = ShellScript.file("last-served", "test").reads("edited", "/srv/before", "/srv/after");
        hosts.run("etcd1", "touch", "/srv/after");
        assertThat(host.output(search)).as("before another start").isEmpty();

        failing("edited", "ExecStart=/bin/false");

        assertThat(host.output(search))
                .contains("program /bin/sh", "variable ETCD_NAME=a", "changed /srv/after")
                .doesNotContain("/srv/before");

        failing("edited", "ExecStart=/bin/sh -c '" + serving + "; journalctl --sync; sleep 1; kill -9 $$$$'");
        failing(
                "edited",
                "ExecStart=/bin/sh -c '" + serving.replace("=a", "=b") + "; journalctl --sync; sleep 1; exit 2'");

        assertThat(host.output(search)).as("after a run that crashed at once").contains("variable ETCD_NAME=a");
    }

    @Test
    void readsTheScriptsThatAUnitRuns() throws Exception {
        host.files().write(Path.of("/srv/stop"), bytes("# if\netcdctl member remove 1\n"), FileAccess.PUBLIC);
        failing("hooked", "ExecStart=/bin/false\nExecStop=-/bin/sh /srv/stop");

        assertThat(host.output(ShellScript.file("unit-hooks", "test").reads("hooked")))
                .contains("hook ExecStop /srv/stop", "text etcdctl member remove 1")
                .doesNotContain("# if");
    }

    private String obstacles(String data) throws InterruptedException {
        return host.output(ShellScript.file("check-start", "test")
                .withProcessFunctions()
                .reads("", false, 0, data, data + "/wal", "loadable", "confined"));
    }

    private void failing(String unit, String settings) throws InterruptedException {
        host.files()
                .write(
                        Path.of("/etc/systemd/system", unit + ".service"),
                        bytes("[Service]\nType=oneshot\n" + settings + "\n"),
                        FileAccess.PUBLIC);
        hosts.run("etcd1", "sh", "-c", "systemctl daemon-reload && ! systemctl start $0", unit);
    }

    @Test
    void servicesAreSystemdUnits() throws Exception {
        host.files()
                .write(
                        Path.of("/etc/systemd/system/napper.service"),
                        bytes("[Service]\nExecStart=/bin/sh -c 'echo dozing; exec sleep 4713'\n"),
                        FileAccess.PUBLIC);
        host.run(ShellCommand.changes("systemctl", "daemon-reload")).orThrow();
        var services = host.services();

        assertThat(services.status("napper").state()).isEqualTo(ServiceStatus.State.STOPPED);
        services.start("napper");
        services.start("napper");
        assertThat(services.status("napper").state()).isEqualTo(ServiceStatus.State.RUNNING);
        services.pause("napper");
        assertThat(services.status("napper").state()).isEqualTo(ServiceStatus.State.PAUSED);
        services.resume("napper");
        services.kill("napper");
        host.run(ShellCommand.reads("sh", "-c", "while systemctl -q is-active napper; do sleep 0.1; done"));
        assertThat(services.status("napper").state()).isEqualTo(ServiceStatus.State.DEAD);
        services.start("napper");
        services.stop("napper");
        assertThat(services.status("napper").state()).isEqualTo(ServiceStatus.State.STOPPED);
        assertThat(services.logTail("napper", 50)).contains("dozing");
    }

    /** On some kernels, systemctl fails in this way although the signal was sent. */
    @Test
    void aKillIsJudgedByTheProcess() throws Exception {
        Services services = sleeper("doomed", "");
        services.start("doomed");
        String failing =
                "#!/bin/sh\n/usr/bin/systemctl \"$@\" || exit\n[ \"$1\" != kill ] || { echo Input/output error >&2; exit 1; }\n";
        host.files().write(Path.of("/usr/local/bin/systemctl"), bytes(failing), FileAccess.PROGRAM);
        try {
            services.kill("doomed");
        } finally {
            hosts.run("etcd1", "rm", "/usr/local/bin/systemctl");
        }

        assertThat(services.status("doomed").alive()).isFalse();
    }

    @Test
    void startingWaitsForNoQuorumAndFailsWithoutAUnit() throws Exception {
        unit("waiter", "[Service]\nType=notify\nTimeoutStartSec=60\nExecStart=/bin/sleep 4714\n");
        host.run(ShellCommand.changes("systemctl", "daemon-reload")).orThrow();

        host.services().start("waiter");

        assertThat(host.services().status("waiter").alive()).isTrue();
        host.services().stop("waiter");
        assertThatThrownBy(() -> host.services().start("nosuchunit"))
                .hasMessageContaining("cannot start nosuchunit on etcd1")
                .hasMessageContaining("not found");
    }

    @Test
    void aStartThatTakesLongerThanTheUnitAllowsIsNotKilled() throws Exception {
        unit("loader", "[Service]\nType=notify\nTimeoutStartSec=2\nExecStart=/bin/sleep 4716\n");
        host.run(ShellCommand.changes("systemctl", "daemon-reload")).orThrow();

        host.services().start("loader");
        ServiceStatus first = host.services().status("loader");
        hosts.run("etcd1", "sleep", "3");

        assertThat(first.alive()).isTrue();
        assertThat(hosts.run("etcd1", "systemctl", "show", "-p", "SubState", "loader"))
                .contains("SubState=start");
        host.services().stop("loader");
    }

    @Test
    @Tag("long")
    void aProcessThatIgnoresTheStopSignalIsKilled() throws Exception {
        unit("deaf", "[Service]\nTimeoutStopSec=infinity\nExecStart=/usr/bin/env --ignore-signal=TERM sleep 4715\n");
        host.run(ShellCommand.changes("systemctl", "daemon-reload")).orThrow();
        Services services = host.services();
        services.start("deaf");
        ServiceStatus first = services.status("deaf");

        services.restart("deaf");
        ServiceStatus second = services.status("deaf");
        services.stop("deaf");

        assertThat(second.alive()).isTrue();
        assertThat(second).isNotEqualTo(first);
        assertThat(services.status("deaf").state()).isEqualTo(ServiceStatus.State.STOPPED);
    }

    @Test
    void aUnitThatWaitsForItsRestartIsStartedAtOnce() throws Exception {
        Services services = crashed("crasher", "Restart=always\nRestartSec=600\n", "auto-restart");

        services.start("crasher");

        assertThat(services.status("crasher").alive()).isTrue();
        services.stop("crasher");
    }

    @Test
    void aUnitThatWaitsForItsRestartIsInactiveOnlyAfterItIsStopped() throws Exception {
        Services services = crashed("pending", "Restart=always\nRestartSec=600\n", "auto-restart");

        assertThat(services.status("pending").inactive()).isFalse();
        services.kill("pending");
        services.stop("pending");
        assertThat(services.status("pending").inactive()).isTrue();
    }

    @Test
    void aUnitThatFailedTooOftenIsStarted() throws Exception {
        Services services =
                crashed("limited", "Restart=always\n[Unit]\nStartLimitBurst=1\nStartLimitIntervalSec=600\n", "failed");

        services.start("limited");

        assertThat(services.status("limited").alive()).isTrue();
        services.stop("limited");
    }

    @Test
    void startingWaitsForWhatRunsBeforeTheProgram() throws Exception {
        Services services = sleeper("prepared", "ExecStartPre=/bin/sleep 6\n");

        services.start("prepared");

        assertThat(services.status("prepared").alive()).isTrue();
        services.stop("prepared");
    }

    @Test
    void restartingEndsIfTheUnitFailsAgainAndAgain() throws Exception {
        Services services = sleeper("looper", "ExecStartPre=/bin/false\nRestart=always\nRestartSec=600\n");

        services.restart("looper");

        assertThat(services.status("looper").state()).isEqualTo(ServiceStatus.State.DEAD);
        services.stop("looper");
    }

    @Test
    void aUnitThatSystemdSkipsIsNotTakenForStarted() throws Exception {
        Services services = sleeper("skipped", "[Unit]\nConditionPathExists=/missing\n");

        assertThatThrownBy(() -> services.restart("skipped"))
                .hasMessageContainingAll("cannot restart skipped on etcd1", "ConditionPathExists=/missing");
    }

    @Test
    void factsAreThoseOfTheHost() throws Exception {
        assertThat(host.facts().system()).isEqualTo("debian 12");
        assertThat(host.facts().user()).isEqualTo("root");
    }

    /** Installs a unit that only sleeps, with more {@code settings}. */
    private Services sleeper(String name, String settings) throws InterruptedException {
        unit(name, "[Service]\nExecStart=/bin/sleep 4715\n" + settings);
        hosts.run("etcd1", "systemctl", "daemon-reload");
        return host.services();
    }

    /** Starts and kills a unit, and waits until systemd has it in {@code subState}. */
    private Services crashed(String name, String settings, String subState) throws InterruptedException {
        Services services = sleeper(name, settings);
        services.start(name);
        services.kill(name);
        String wait = "until systemctl show -p SubState %s | grep -q %s; do sleep 0.1; done".formatted(name, subState);
        hosts.run("etcd1", "timeout", "60", "sh", "-c", wait);
        return services;
    }

    private void unit(String name, String text) throws InterruptedException {
        host.files().write(Path.of("/etc/systemd/system/" + name + ".service"), bytes(text), FileAccess.PUBLIC);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

package dev.quorate.feature.admin.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.Auditors;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostCommandsTest {

    @TempDir
    private Path directory;

    private Path processes() throws IOException {
        Path cluster = Files.createDirectories(directory.resolve("clusters/lab"));
        Files.writeString(cluster.resolve("cluster.yaml"), """
            name: lab
            members: [{name: one, address: 127.0.0.1}]
            service: {manager: process}
            """);
        return cluster;
    }

    @Test
    void showsTheLogOfAMemberThatIsAProcessOfThisMachine() throws Exception {
        Files.writeString(
                Files.createDirectories(processes().resolve("members/one")).resolve("log"),
                "{\"level\":\"info\",\"ts\":\"2026-01-02T03:04:05.000Z\",\"msg\":\"ready\"}\npanic: boom\n");
        FakeInvocation invocation =
                new FakeInvocation(Lines.bind(commands(), "host", "logs", "one"), OutputFormat.SIMPLE);

        invocation.command().handler().run(invocation);

        assertThat(invocation.written().lines())
                .satisfiesExactly(
                        first -> assertThat(first).contains("03:04:05", "one", "ready"),
                        second -> assertThat(second).contains("03:04:05", "panic: boom"));
    }

    @Test
    void logsInNowhereForMembersThatAreProcessesOfThisMachine() throws Exception {
        Path cluster = processes();
        FakeInvocation invocation = new FakeInvocation(Lines.bind(commands(), "host", "facts"), OutputFormat.SIMPLE);

        assertThatThrownBy(() -> invocation.command().handler().run(invocation))
                .hasMessage("one of lab is a process on this machine, not a host")
                .extracting("failure.hint")
                .isEqualTo("its files are in %1$s, and its log is %1$s/log".formatted(cluster.resolve("members/one")));
    }

    @Test
    void aRollingCommandStopsAtTheFirstHostOnWhichItFails() {
        FakeInvocation invocation = on("--rolling");

        assertThatThrownBy(() -> exec(
                        invocation, name -> new FakeHost(name).answering("cat f", name.equals("b") ? 3 : 0, "", "")))
                .hasMessageContaining("status 3 on b");

        assertThat(invocation.written()).isEqualTo("=== a\n=== b (status 3)\n");
        assertThat(invocation.notes()).containsExactly("running on a", "running on b", "the command was not run on c");
    }

    @Test
    void showsHowAHostDiffersFromMostOthers() throws Exception {
        FakeInvocation invocation = on("--diff");

        exec(
                invocation,
                name -> new FakeHost(name).answering("cat f", name.equals("a") ? "same\nodd\n" : "same\nusual\n"));

        assertThat(invocation.written()).isEqualTo("=== b,c: reference\n=== a\n- usual\n+ odd\n");
    }

    @Test
    void anEmptyListOfHostsDoesNotMeanAll() {
        assertThatThrownBy(() -> Lines.bind(commands(), "on", "", "reboot"))
                .hasMessageContaining("a host name is empty");
    }

    private FakeInvocation on(String flag) {
        return new FakeInvocation(Lines.bind(commands(), "on", "a,b,c", flag, "cat", "f"), OutputFormat.SIMPLE);
    }

    private static void exec(FakeInvocation invocation, Function<String, Host> hosts) throws InterruptedException {
        new Exec(host -> hosts.apply(host.name()), invocation)
                .run(
                        new HostCommandLine(List.of("cat", "f")),
                        HostFlags.named(invocation).stream()
                                .map(SshSettings::of)
                                .toList());
    }

    private HostCommands commands() {
        StateDirectory stateDirectory = new StateDirectory(directory);
        SessionResolver resolver = new SessionResolver(Map.of(), new ContextStore(stateDirectory));
        return new HostCommands(
                new HostChoice(stateDirectory, new ClusterChoice(stateDirectory, new Sessions(resolver.forOneLine()))),
                () -> {
                    throw new AssertionError("nobody is to be logged in");
                },
                Auditors.in(directory),
                Map.of());
    }
}

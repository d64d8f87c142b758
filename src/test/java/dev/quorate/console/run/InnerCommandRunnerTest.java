package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.Refusal;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.OnProtected;
import dev.quorate.session.Context;
import dev.quorate.session.Session;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InnerCommandRunnerTest {

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");
    private final List<Session> ran = new ArrayList<>();
    private String inner = "change";
    private ShellFixture shell;

    @BeforeEach
    void declareCommands() {
        shell = new ShellFixture(
                home,
                CommandSpec.named("outer", "Runs another command")
                        .effect(Effect.DESTROYS)
                        .onProtected(OnProtected.RUNS)
                        .runs(invocation ->
                                shell.executor.innerCommands(invocation).run(inner)),
                CommandSpec.named("change", "Changes something")
                        .effect(Effect.WRITES)
                        .runs(invocation -> {
                            ran.add(shell.sessions.current());
                            invocation.output().write(new byte[] {'o', 'k', '\n'});
                        }));
        var prod = new Context("prod", new SettingValues(Map.of(SettingName.ENDPOINTS, "10.0.0.1:2379")));
        shell.contexts.save(prod);
        shell.sessions.change(shell.resolver.using(shell.sessions.standing(), prod));
    }

    @Test
    void yesDoesNotOverrideProtectionAndTheRefusalIsNoFailedAttempt() throws IOException {
        shell.protection.protect("prod");

        assertThat(shell.run("outer --yes", streams).status()).isEqualTo(3);

        assertThat(ran).isEmpty();
        assertThat(streams.error()).contains("Error: prod is protected, so change was not run");
        assertThat(shell.auditLines()).anyMatch(line -> line.contains(Refusal.NOT_CONFIRMED.name()));
    }

    @Test
    void passesOnTheDryRunAndTheLoginButNotTheEndpoints() {
        inner = "change --user root";

        shell.run("outer --dry-run --user root:hunter2 --endpoints 10.0.0.2:2379", streams);

        assertThat(ran).singleElement().satisfies(session -> {
            assertThat(session.options().dryRun()).isTrue();
            assertThat(session.layers().line().find(SettingName.USER)).contains("root:hunter2");
            assertThat(session.endpointList()).isEqualTo("10.0.0.1:2379");
        });
    }

    @Test
    void recordsTheInnerCommandAndKeepsItsOutputFromAProgram() throws IOException {
        inner = "change --user root";

        shell.run("outer -w json --user root:hunter2", streams);

        assertThat(String.join("\n", shell.auditLines())).contains(inner).doesNotContain("hunter2");
        assertThat(streams.out()).isEmpty();
        assertThat(streams.error()).contains("ok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "change; change",
                "change | cat",
                "change > /dev/null",
                "change &",
                "change --yes",
                "change --dry-run=false"
            })
    void runsOnlyOnePlainCommand(String text) {
        inner = text;

        assertThat(shell.run("outer", streams).succeeded()).isFalse();

        assertThat(ran).isEmpty();
    }
}

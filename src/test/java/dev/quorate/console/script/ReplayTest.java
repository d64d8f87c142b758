package dev.quorate.console.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.ShellFixture;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.Context;
import dev.quorate.session.ContextStore;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the commands of a recording go. The default cluster is staging. */
class ReplayTest {

    private static final Argument<String> NAME = Argument.required("name", ValueTypes.TEXT, "a cluster");
    private static final String PROD = on("prod (p:2379, ID c1d)");

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");
    private final List<String> written = new ArrayList<>();
    private Map<String, String> environment = Map.of();
    private Optional<Long> clusterId = Optional.of(0xc1dL);
    private ContextStore contexts;
    private ShellFixture shell;

    private static String on(String cluster) {
        return "# Recorded on the cluster " + cluster + " at 2026-01-01T00:00:00Z.\n";
    }

    @BeforeEach
    void saveContexts() {
        contexts = new ContextStore(new StateDirectory(home));
        save("prod", "p:2379");
        save("staging", "s:2379");
        contexts.use("staging");
    }

    private void save(String name, String endpoints) {
        contexts.save(new Context(name, SettingValues.NONE.with(SettingName.ENDPOINTS, endpoints)));
    }

    private int run(String script, String flags) throws IOException {
        shell = new ShellFixture(
                home,
                environment,
                CommandSpec.named("write", "Writes")
                        .answeredByMembers()
                        .runs(_ -> written.add(shell.sessions.current().endpointList())),
                CommandSpec.named("use", "Switches").arguments(NAME).runs(line -> use(line.get(NAME))),
                CommandSpec.named("up", "Creates a cluster")
                        .arguments(NAME)
                        .changes(values -> new ChangeTarget.Named(values.get(NAME)))
                        .runs(line -> {
                            save(line.get(NAME), "n:2379");
                            use(line.get(NAME));
                        }));
        shell.clusterId = clusterId;
        return shell.run("run " + Files.writeString(home.resolve("a.q"), script) + " " + flags, streams)
                .status();
    }

    private void use(String name) {
        contexts.use(name);
        shell.sessions.change(
                new SessionResolver(environment, contexts).using(shell.sessions.standing(), contexts.get(name)));
    }

    private void stops(String script, String flags) throws IOException {
        assertThat(run(script, flags)).isEqualTo(3);
        assertThat(streams.error()).anyMatch(line -> line.contains("but would run on"));
        assertThat(written).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# Recorded on the cluster prod (p:2379, ID c1d) at 2026-01-01T00:00:00Z.\nwrite\n",
                "# Recorded on the cluster prod at 2026-01-01T00:00:00Z. To run it again: quorate run FILE\nwrite\n",
                "\ufeff# Recorded on the cluster prod at 2026-01-01T00:00:00Z.\r\nwrite\r\n",
                "# nightly\n# Recorded on the cluster prod at 2026-01-01T00:00:00Z.\nwrite\n"
            })
    void runsOnItsOwnClusterInsteadOfTheDefault(String recording) throws IOException {
        assertThat(run(recording, "--yes")).isZero();

        assertThat(written).containsExactly("p:2379");
        assertThat(streams.error()).singleElement().asString().startsWith("using prod, on which ");
    }

    @Test
    void contextNamesAnother() throws IOException {
        clusterId = Optional.of(7L);

        assertThat(run(PROD + "write", "--context staging")).isZero();

        assertThat(written).containsExactly("s:2379");
    }

    @ParameterizedTest
    @CsvSource({"QUORATE_CLUSTER, staging", "ETCDCTL_ENDPOINTS, s:2379"})
    void stopsIfTheEnvironmentNamesAnother(String variable, String value) throws IOException {
        environment = Map.of(variable, value);

        stops(PROD + "write\nwrite", "--yes --keep-going");
    }

    @ParameterizedTest
    @ValueSource(strings = {"write", "if exists k\nwrite\nend", "on-error write\nlet r = revision"})
    void stopsIfOnlyEndpointsNameAnother(String statements) throws IOException {
        stops(PROD + statements, "--endpoints s:2379");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gone",
                "gone (g:2379)",
                "g:2379",
                "g:2379 (g:2379, ID c1d)",
                "prod (elsewhere:2379, ID c1d)",
                "prod (p:2379, ID 7)"
            })
    void stopsIfItsClusterIsNotKnownUnderThatName(String cluster) throws IOException {
        stops(on(cluster) + "write", "--yes");
    }

    @Test
    void theNameOfTheContextDoesNotMatter() throws IOException {
        assertThat(run(on("test (s:2379,s2:2379, ID c1d)") + "write", "")).isZero();

        assertThat(written).containsExactly("s:2379");
    }

    @Test
    void twoContextsWithTheSameAddressAreNotTheSame() throws IOException {
        save("staging", "p:2379");
        environment = Map.of("QUORATE_CLUSTER", "staging");

        stops(on("prod") + "write", "");
    }

    @Test
    void aScriptThatTheRecordingRunsIsKeptOffAnotherClusterToo() throws IOException {
        stops(on("prod (p:2379, ID 7)") + "run " + Files.writeString(home.resolve("b.q"), "write"), "");
    }

    @Test
    void anIncludedRecordingDoesNotMoveItsScript() throws IOException {
        Files.writeString(home.resolve("b.q"), PROD + "write");

        stops("include b.q\nwrite", "");
    }

    @Test
    void eachSwitchIsChecked() throws IOException {
        String script = PROD + "write\nuse staging\n" + on("staging (s:2379)") + "write\nuse prod\n"
                + on("prod (old:2379)") + "write";

        assertThat(run(script, "")).isEqualTo(3);

        assertThat(written).containsExactly("p:2379", "s:2379");
    }

    @Test
    void aRecordingMayCreateItsClusterAndLeavesTheDefault() throws IOException {
        environment = Map.of("QUORATE_CLUSTER", "prod");

        assertThat(run(on("127.0.0.1:2379") + "up new\nwrite", "")).isZero();

        assertThat(written).containsExactly("n:2379");
        assertThat(contexts.current().map(Context::name)).contains("staging");
    }
}

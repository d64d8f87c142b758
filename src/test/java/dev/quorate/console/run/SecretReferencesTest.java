package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.console.line.BindException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SourceText;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.SettingName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretReferencesTest {

    private static final Argument<String> LOGIN = Argument.required("login", ValueTypes.LOGIN, "a user");
    private static final Flag<Optional<String>> SECRET = Flag.optional("new-secret", ValueTypes.PASSWORD, "a secret");
    private static final Flag<Optional<String>> OPEN = Flag.optional("open", ValueTypes.TEXT, "no secret");

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");
    private final List<String> seen = new ArrayList<>();
    private ShellFixture shell;

    @BeforeEach
    void makeShell() {
        shell = new ShellFixture(
                home,
                CommandSpec.named("enrol", "Enrols a user")
                        .arguments(LOGIN)
                        .flags(SECRET, OPEN)
                        .runs(invocation -> seen.addAll(List.of(
                                invocation.get(LOGIN),
                                invocation.get(SECRET).orElse(""),
                                invocation.get(OPEN).orElse("")))));
    }

    @Test
    void readsSecretsFromVariablesAndFilesAndNothingElse() throws IOException {
        Path file = Files.writeString(home.resolve("secret"), "from a file\nsecond line");

        shell.run("enrol ann:@env:HOME --new-secret @file:" + file + " --open @env:HOME", streams);

        assertThat(streams.error()).isEmpty();
        assertThat(seen).containsExactly("ann:/srv/ann", "from a file", "@env:HOME");
    }

    @Test
    void refusesAVariableThatIsNotSetBeforeAScriptRuns() throws IOException {
        Path script = Files.writeString(home.resolve("a.q"), "get a\nenrol ann --new-secret @env:NO_SUCH");

        shell.run("run " + script, streams);

        assertThat(shell.commands.ran).isEmpty();
        assertThat(streams.error().getFirst())
                .isEqualTo(script
                        + ":2:1: @env:NO_SUCH refers to the environment variable NO_SUCH, which is not set (export"
                        + " NO_SUCH before you start quorate)");
    }

    @Test
    void keepsTheReferenceWhereLinesAreStored() {
        assertThat(shell.text("enrol ann:@env:PW --new-secret @file:/run/pw"))
                .isEqualTo("enrol ann:@env:PW --new-secret @file:/run/pw");
        assertThat(shell.text("enrol ann:pw --new-secret s3cret")).isEqualTo("enrol ann:*** --new-secret ***");
    }

    @Test
    void asksOnceForEachSecretAndNotWhileALineIsChecked() throws BindException {
        SecretReferences secrets = SecretReferences.in(Map.of())
                .asking(streams.answering("first", "second").streams().questions());
        ParsedCommand parsed =
                shell.binder.bind(SourceText.ofArguments(List.of("enrol", "ann:@ask:New", "--user", "root:@ask:Root")));

        secrets.check(parsed);
        ParsedCommand resolved = secrets.resolved(parsed);

        assertThat(streams.asked()).containsExactly("Root: ", "New: ");
        assertThat(resolved.settings().find(SettingName.USER)).contains("root:first");
        assertThat(resolved.get(LOGIN)).isEqualTo("ann:second");
    }

    @Test
    void refusesAQuestionWithoutATerminalBeforeAScriptRuns() throws IOException {
        shell.run("run " + Files.writeString(home.resolve("a.q"), "get a\nenrol ann:@ask:Password"), streams);

        assertThat(shell.commands.ran).isEmpty();
        assertThat(streams.error().getFirst()).contains(":2:1: @ask:Password requires a terminal");
    }

    @Test
    void readsASecretFromTheKeychainAndSaysHowToStoreAMissingOne() throws Exception {
        Path tool = Files.writeString(home.resolve("secret-tool"), "#!/bin/sh\n[ $6 = prod ] && printf stored\n");
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
        SecretReferences secrets = SecretReferences.in(Map.of("PATH", home.toString()));
        ParsedCommand known = shell.binder.bind(SourceText.ofArguments(List.of("enrol", "ann:@keychain:prod")));
        ParsedCommand unknown = shell.binder.bind(SourceText.ofArguments(List.of("enrol", "ann:@keychain:lab")));

        assertThat(secrets.resolved(known).get(LOGIN)).isEqualTo("ann:stored");
        assertThatThrownBy(() -> secrets.resolved(unknown))
                .extracting("failure.hint")
                .asString()
                .endsWith("service quorate account lab");
    }
}

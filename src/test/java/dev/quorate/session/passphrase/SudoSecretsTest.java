package dev.quorate.session.passphrase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.ssh.SudoPasswords;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.Lines;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SudoSecretsTest {

    @TempDir
    private Path home;

    private final List<String> run = new ArrayList<>();
    private final SudoSecrets secrets = new SudoSecrets(Map.of("PW", "of variable", "EMPTY", ""), SudoPasswords::new);

    @Test
    void readsTheFirstLineOfAFileOrAVariable() throws Exception {
        Path file = Files.writeString(home.resolve("pw"), "of file\r\nnext\n");

        assertThat(given("--sudo-password-file", file.toString())).isEqualTo("of file|" + file);
        assertThat(given("--sudo-password-env", "PW")).isEqualTo("of variable|the variable PW");
        assertThat(given()).isEqualTo("none");
    }

    @Test
    void refusesWhatIsNoPasswordBeforeTheCommandRuns() throws Exception {
        Path empty = Files.writeString(home.resolve("empty"), "");

        refuses("the sudo password file " + empty + " is empty", "--sudo-password-file", empty.toString());
        refuses(
                "cannot read the sudo password file /no/such: the file does not exist",
                "--sudo-password-file",
                "/no/such");
        refuses(
                "the first line of /dev/zero is longer than 4096 bytes, which is too long for a sudo password",
                "--sudo-password-file",
                "/dev/zero");
        refuses("the environment variable NONE is not set", "--sudo-password-env", "NONE");
        refuses("the environment variable EMPTY is empty", "--sudo-password-env", "EMPTY");
        refuses(
                "--sudo-password-file and --sudo-password-env cannot be used together",
                "--sudo-password-file",
                empty.toString(),
                "--sudo-password-env",
                "PW");
        assertThat(run).isEmpty();
    }

    @Test
    void leavesCommandsAloneThatHaveNoSuchFlags() {
        CommandSpec plain = CommandSpec.named("host trust", "Shows").runs(_ -> {});

        assertThat(secrets.given(plain)).isSameAs(plain);
    }

    private void refuses(String what, String... flags) {
        FakeInvocation invocation = line(flags);
        assertThatThrownBy(() -> invocation.command().handler().run(invocation)).hasMessage(what);
    }

    private static String given(String... flags) {
        return SecretFlags.SUDO
                .of(bound(command(), flags), Map.of("PW", "of variable"))
                .map(given -> new String(given.secret()) + "|" + given.origin())
                .orElse("none");
    }

    private FakeInvocation line(String... flags) {
        CommandSpec command = secrets.given(command().handledBy(_ -> run.add("ran")));
        return new FakeInvocation(bound(command, flags), OutputFormat.SIMPLE);
    }

    private static CommandSpec command() {
        return CommandSpec.named("host exec", "Runs")
                .effect(Effect.WRITES)
                .flags(SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .runs(_ -> {});
    }

    private static Values bound(CommandSpec command, String... flags) {
        List<String> words = new ArrayList<>(List.of("host", "exec"));
        words.addAll(List.of(flags));
        return Lines.bind(List.of(command), words);
    }
}

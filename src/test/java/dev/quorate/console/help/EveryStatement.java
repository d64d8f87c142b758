package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Checks a script with every statement against a running cluster. */
public final class EveryStatement {
    static final Path SCRIPTS =
            Path.of("src/test/resources/dev/quorate/scripts").toAbsolutePath();

    private EveryStatement() {}

    /** With a fault in its last line it does nothing; without, it runs to its end. */
    public static void check(BuiltProgram quorate, String context) throws IOException, InterruptedException {
        Path script = SCRIPTS.resolve("every-statement.quorate");
        Files.copy(SCRIPTS.resolve("included.quorate"), quorate.home().resolve("included.quorate"));
        Path faulty = Files.writeString(
                quorate.home().resolve("faulty.quorate"),
                Files.readString(script).replace("exit 0", "get a --limit many"));

        BuiltProgram.Result refused = run(quorate, context, faulty);
        BuiltProgram.Result done = run(quorate, context, script);

        assertThat(refused.error()).contains("faulty.quorate:41:", "many");
        assertThat(refused.output()).isEmpty();
        assertThat(refused.status()).isNotZero();
        assertThat(done.output()).as(done.error()).endsWith("yes,led,here,7,11,11,succeeded\n");
        assertThat(done.status()).isZero();
    }

    private static BuiltProgram.Result run(BuiltProgram quorate, String context, Path script)
            throws IOException, InterruptedException {
        return quorate.script(
                "\"$QUORATE\" run \"$1\" --context \"$2\" --set prefix=/script",
                Map.of("SCRIPT_PASSWORD", "hunter2"),
                List.of(script.toString(), context));
    }
}

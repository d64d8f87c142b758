package dev.quorate.console.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.console.run.Commands;
import dev.quorate.console.run.FakeStreams;
import dev.quorate.console.run.ShellFixture;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaterStartTest {

    @TempDir
    private Path home;

    private final FakeStreams streams = new FakeStreams("");
    private final List<String> written = new ArrayList<>();

    private int resume(String skipped, String rest, String flags) throws IOException {
        Files.writeString(home.resolve("inner.q"), "if healthy; let p = 2; end");
        Path file = Files.writeString(home.resolve("a.q"), skipped + "\n" + rest);
        var shell = new ShellFixture(
                home,
                CommandSpec.named("read", "Reads")
                        .runs(invocation -> invocation.output().write('r')),
                CommandSpec.named("switch", "Switches")
                        .arguments(Commands.REST)
                        .changesSession()
                        .runs(_ -> {}),
                CommandSpec.named("write", "Writes")
                        .arguments(Commands.REST)
                        .effect(Effect.WRITES)
                        .runs(invocation -> written.addAll(invocation.get(Commands.REST))));
        return shell.run("run " + file + " --from 2 " + flags, streams).status();
    }

    @ParameterizedTest
    @CsvSource({
        "let p = 1; if healthy; let p = 2; end, write $p, --set p=",
        "let p = 1; for n in a b; let p = $n; end, write $p, --set p=",
        "let p = 1; include inner.q, write $p, --set p=",
        "let p = 1; let p = write x, write $p, --set p=",
        "let p = read; write x, write $p, --set p=",
        "let p = revision; if healthy; write x; end, if $p == 1; end, --set p=",
        "let p = read; let q = $p; write x, write $q, --set q=",
        "let p = read; write x, read | grep $p, --set p=",
        "let p = read; write x, if healthy; let p = 1; end; write $p, --set p=",
        "let p = read; switch $p; write x, read, --set p=",
        "let p = read; on-error write $p; write x, read, --set p=",
        "if healthy; switch a; end, read, affects how later commands run",
        "for n in a; if healthy; on-error continue; end; end, read, affects how later commands run"
    })
    void runsNothingIfTheStateAtTheLineIsUnknown(String skipped, String rest, String advice) throws IOException {
        assertThat(resume(skipped, "write first; " + rest, "")).isNotZero();

        assertThat(written).isEmpty();
        assertThat(String.join("\n", streams.error())).contains("cannot start from line 2", advice);
    }

    @ParameterizedTest
    @CsvSource({
        "let p = read; write x, write $p, --set p=old, old",
        "let p = 1; include inner.q, write $p, --set p=2, 2",
        "write x; let p = read; read, write $p, '', r",
        "let p = read; write x, let p = 3; write $p, '', 3",
        "include inner.q; let p = 4; write x, write $p, '', 4",
        "for p in a; write $p; end, for p in b; write $p; end, '', b",
        "let p = read; on-error write $p; write x; on-error stop, write y, '', y"
    })
    void continuesIfEveryValueThatIsUsedIsKnown(String skipped, String rest, String flags, String value)
            throws IOException {
        assertThat(resume(skipped, rest, flags)).isZero();

        assertThat(written).containsExactly(value);
    }
}

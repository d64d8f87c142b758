package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.SourceText;
import dev.quorate.feature.practice.sandbox.SandboxProcesses;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.SandboxTurn;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.terminal.TerminalDriver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The examples of every command that needs no hosts are typed and recorded, and then replayed on a new sandbox without a terminal. */
@Tag("long")
@Timeout(900)
@ExtendWith(SandboxTurn.class)
class RecordedExamplesE2E {

    @TempDir
    private Path homes;

    @AfterEach
    void stop() {
        SandboxProcesses.endAllBelow(homes);
    }

    @Test
    void everyRecordedCommandIsReplayed() throws Exception {
        String recording = recorded(prepared("typed"));
        stop();

        BuiltProgram quorate = prepared("replayed");
        // The examples name their cluster with use, and the new sandbox has another ID.
        Files.writeString(quorate.home().resolve("lines"), recording.replaceAll("(?m)^# Recorded on .*\n", ""));
        BuiltProgram.Result replay = quorate.script(
                "cd && setsid -w \"$QUORATE\" run lines --yes --keep-going </dev/null",
                environment("false"),
                List.of());

        assertThat(recording).doesNotContain("needs a terminal", "scripts refuse", "# Failed");
        assertThat(replay.status()).as("%s%s", recording, replay.error()).isZero();
    }

    private BuiltProgram prepared(String name) throws Exception {
        var quorate = new BuiltProgram(Files.createDirectory(homes.resolve(name)));
        BuiltProgram.Result started = HelpExamplesE2E.run(quorate, HelpExamplesE2E.preparation());
        assertThat(started.status()).as(started.error()).isZero();
        return quorate;
    }

    private String recorded(BuiltProgram quorate) throws Exception {
        String examples = ExampleScript.RUN
                .text(
                        Catalogs.real(homes.resolve("catalog")),
                        example -> example.startsWith("cluster init") ? example : HelpExamplesE2E.local(example))
                .replace("694d77aa9e38260f", "$lease");
        TerminalDriver.Builder terminal = quorate.console().size(240, 60).timeout(Duration.ofMinutes(2));
        environment("sed -i '$a # edited'").forEach(terminal::environment);
        try (TerminalDriver console = terminal.start()) {
            console.await("the prompt", TypedExamplesE2E::atPrompt);
            TypedExamplesE2E.type(console, "use sandbox; set pager off; record start session.quorate");
            for (SourceText line : Lexer.lex(examples).lines()) {
                if (!line.text().startsWith("exit")) {
                    String document =
                            line.input().map(input -> "\n" + input + "END").orElse("");
                    TypedExamplesE2E.type(console, (line.text() + document).replace('\n', '\r'));
                }
            }
        }
        return Files.readString(quorate.home().resolve("session.quorate"));
    }

    private static Map<String, String> environment(String editor) {
        Path etcd = EtcdBinaries.etcd(EtcdBinaries.V3_6).getParent();
        return Map.of(
                "PATH",
                etcd + ":" + System.getenv("PATH"),
                "QUORATE_CACHE",
                etcd.getParent().getParent().toString(),
                "VISUAL",
                editor,
                "SECRET_1",
                "secret",
                "SECRET_2",
                "secret");
    }
}

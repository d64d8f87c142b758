package dev.quorate.console.completion.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.output.RawText;
import dev.quorate.testing.Tools;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.shell.core.command.completion.CompletionProposal;

/**
 * Presses Tab and Enter in real shells on keys that anybody may have written. Whatever the key, the command gets that key as
 * one word, and nothing else runs. The program answers as it would; only the cluster is missing.
 */
class NamesInShellsIT {

    private static final String STAND_IN = """
        #!/bin/sh
        cat "$HOME/answer"
        """;

    private static final List<String> KEYS = List.of(
            "/d/a$(touch evil)",
            "/d/a`touch evil`",
            "/d/a'q",
            "/d/a'; touch evil; '",
            "/d/a\"q",
            "/d/a\"; touch evil; \"",
            "/d/a sp  ace",
            "/d/a\ntouch evil\n",
            "/d/a\rtouch evil\r",
            "/d/a!q !! !$",
            "/d/a;touch evil",
            "/d/a*?[a-z]{a,b}",
            "/d/a~ ~root",
            "/d/a\u001b[31mq\u0007\u0001\u007f",
            "/d/a\u202eq\u200b",
            "/d/a\\q\\n",
            "/d/a|tee evil",
            "/d/a>evil <evil &",
            "/d/a#q #q",
            "/d/a:b=c@d",
            "/d/a$HOME ${HOME}",
            "/d/aé漢😀",
            "/d/a%s",
            "/d/a'",
            "/d/a\"",
            "/d/a!",
            "/d/a\\",
            "/d/a -x -- -y",
            "/d/a$'q\\n'",
            "/d/a\u0085q");

    /** Zsh cannot put it into an open quote. */
    private static final String NOT_UTF_8 = "/d/a\udcffq";

    @TempDir
    private Path home;

    @Test
    void staySingleWordsInBash() throws Exception {
        String show = "show() { printf %s \"$2\" >shown; echo \"shown $((++n)).\"; }; complete -F _quorate show";
        List<String> flags = List.of("--norc", "--noprofile", "-i");
        press(Shell.BASH, flags, "PS1='$ '; source " + script("bash") + "; " + show, List.of("", "'", "\"", "$'"));
    }

    @Test
    void staySingleWordsInZsh() throws Exception {
        String show = "show() { printf %s \"$2\" >shown; echo \"shown $((++n)).\" }; compdef _quorate show";
        String start = "PS1='$ '; autoload -Uz compinit; compinit -D -u; source " + script("zsh") + "; " + show;
        press(Shell.ZSH, List.of("-f"), start, List.of("", "'", "\"", "$'"));
    }

    @Test
    void staySingleWordsInFish() throws Exception {
        String show =
                "set -g n 0; function show; printf %s $argv[2] >shown; set -g n (math $n + 1); echo \"shown $n.\";"
                        + " end; complete -c show -f -a '(__quorate | string split0)'";
        String start = "function fish_prompt; echo '$ '; end; source " + script("fish") + "; " + show;
        press(Shell.FISH, List.of("--no-config", "--private"), start, List.of("", "'", "\""));
    }

    private static Path script(String shell) {
        return Path.of("completions", "quorate." + shell).toAbsolutePath();
    }

    private void press(Shell shell, List<String> flags, String start, List<String> quotes) throws Exception {
        Tools.require(shell.word());
        Path program = Files.writeString(home.resolve("quorate"), STAND_IN);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        List<String> failures = new ArrayList<>();
        try (TerminalDriver terminal = terminal(shell, flags)) {
            terminal.enter(start + "; echo re''ady").await("ready");
            terminal.press(Key.CTRL_L);
            for (String key : keys(shell)) {
                for (String quote : quotes) {
                    if (!completes(shell, terminal, quote, key)) {
                        failures.add(quote + " " + key + " became " + shown());
                    }
                }
            }
        }
        assertThat(failures).isEmpty();
        assertThat(home.resolve("evil")).doesNotExist();
    }

    private static List<String> keys(Shell shell) {
        List<String> keys = new ArrayList<>(KEYS);
        if (shell != Shell.ZSH) {
            keys.add(NOT_UTF_8);
        }
        return keys;
    }

    private TerminalDriver terminal(Shell shell, List<String> flags) throws IOException {
        List<String> command = new ArrayList<>(List.of(shell.word()));
        command.addAll(flags);
        return TerminalDriver.program(command)
                .environment("PATH", home + ":" + System.getenv("PATH"))
                .environment("HOME", home.toString())
                .environment("LC_ALL", "C.UTF-8")
                .directory(home)
                .size(100, 40)
                .timeout(Duration.ofSeconds(30))
                .start();
    }

    private int pressed;

    /** Whether the command gets the key. */
    private boolean completes(Shell shell, TerminalDriver terminal, String quote, String key) throws Exception {
        Files.write(home.resolve("answer"), answer(shell, quote + "/d/a", new CompletionProposal(key)));
        Files.deleteIfExists(home.resolve("shown"));
        pressed++;
        terminal.type("show get " + quote + "/d/a").press(Key.TAB).press(Key.ENTER);
        terminal.await("shown " + pressed + ".");
        return Arrays.equals(Files.readAllBytes(home.resolve("shown")), RawText.bytes(key));
    }

    private static byte[] answer(Shell shell, String typed, CompletionProposal proposal) {
        String breaks = " \t\n\"'@><=;|&(:";
        return RawText.bytes(CompletionAnswer.to(Optional.of(shell), breaks, List.of("get", typed))
                .row(proposal));
    }

    private String shown() throws IOException {
        return new String(Files.readAllBytes(home.resolve("shown")), StandardCharsets.UTF_8);
    }
}

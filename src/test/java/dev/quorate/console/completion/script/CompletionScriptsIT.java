package dev.quorate.console.completion.script;

import dev.quorate.testing.Tools;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Presses Tab in real shells. The program they ask for live names is a stand-in here, so that only the scripts are on trial. */
class CompletionScriptsIT {

    private static final String STAND_IN = """
        #!/bin/sh
        [ "$1" = __complete ] || exit 1
        case $2 in
        --shell=bash) say() { printf '%s\\n' "$3"; } ;;
        --shell=zsh) say() { printf '%s\\0%s\\0' "$1" "$1 -- $2"; } ;;
        --shell=fish) say() { printf '%s\\t%s\\0' "$1" "$2"; } ;;
        esac
        while [ "$1" != -- ]; do shift; done
        shift
        case "$*" in
        "get /app/ho") say /app/host '' /app/host ;;
        "get /app") say /app/ '' /app/ ;;
        "get /my") say '/my key' 'as somebody wrote it' '/my\\ key' ;;
        "mem pro") say promote 'Promotes a learner to a voting member' promote ;;
        "--endpoints 10.0.0.1:2379 member remove et") say etcd1 '' etcd1 ;;
        "get dead") exit 1 ;;
        "@et") say @etcd1 8e9e05c52164694d @etcd1 ;;
        "@etcd1,et") say @etcd1,etcd2 '' @etcd1,etcd2 ;;
        esac
        """;

    /** What is typed before Tab, and what then stands on the line. */
    private static final List<List<String>> TABS = List.of(
            List.of("quorate memb", "quorate member "),
            List.of("quorate lease gr", "quorate lease grant "),
            List.of("quorate get --print-v", "quorate get --print-value-only "),
            List.of("quorate compact --ph", "quorate compact --physical "),
            List.of("quorate -w ya", "quorate -w yaml "),
            List.of("quorate get foo --order=AS", "quorate get foo --order=ASCEND "),
            List.of("quorate --endpoints x:1 member upd", "quorate --endpoints x:1 member update "),
            List.of("quorate get /app/ho", "quorate get /app/host "),
            List.of("quorate get /my", "quorate get /my\\ key "),
            List.of("quorate mem pro", "quorate mem promote "),
            List.of("quorate --endpoints 10.0.0.1:2379 member remove et", "member remove etcd1 "),
            List.of("quorate @et", "quorate @etcd1 "),
            List.of("quorate @etcd1,et", "quorate @etcd1,etcd2 "),
            List.of("quorate @etcd1 memb", "quorate @etcd1 member "),
            List.of("quorate run a-scr", "quorate run a-script.q "),
            List.of("quorate get --cacert=a-scr", "quorate get --cacert=a-script.q "));

    @TempDir
    private Path directory;

    @BeforeEach
    void putTheStandInOnThePath() throws IOException {
        Path program = Files.writeString(directory.resolve("quorate"), STAND_IN);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(directory.resolve("a-script.q"), "");
    }

    @Test
    void completesInBash() throws IOException, InterruptedException {
        press("bash", List.of("--norc", "--noprofile", "-i"), "PS1='$ '; source " + script("bash"));
    }

    @Test
    void completesInZsh() throws IOException, InterruptedException {
        press("zsh", List.of("-f"), "PS1='$ '; autoload -Uz compinit; compinit -D -u; source " + script("zsh"));
    }

    @Test
    void completesInFish() throws IOException, InterruptedException {
        press(
                "fish",
                List.of("--no-config", "--private"),
                "function fish_prompt; echo '$ '; end; source " + script("fish"));
    }

    private static Path script(String shell) {
        return Path.of("completions", "quorate." + shell).toAbsolutePath();
    }

    private void press(String shell, List<String> flags, String preparation) throws IOException, InterruptedException {
        Tools.require(shell);
        List<String> command = new ArrayList<>(List.of(shell));
        command.addAll(flags);
        try (TerminalDriver terminal = TerminalDriver.program(command)
                .environment("PATH", directory + ":" + System.getenv("PATH"))
                .environment("HOME", directory.toString())
                .directory(directory)
                .size(100, 40)
                .timeout(Duration.ofSeconds(30))
                .start()) {
            terminal.enter(preparation + "; echo re''ady");
            terminal.await("ready");
            for (List<String> tab : TABS) {
                terminal.type(tab.getFirst()).press(Key.TAB);
                terminal.await(tab.getLast().strip());
                terminal.press(Key.CTRL_U);
            }
        }
    }
}

package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.practice.sandbox.SandboxProcesses;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.SandboxTurn;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.terminal.Screen;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Replays the procedures of the manual that need no hosts. Each test first causes the failure that its page begins with. */
@ExtendWith(SandboxTurn.class)
class SandboxProceduresE2E {

    /** A time of day in a message, or in the name of a file. */
    private static final Pattern TIME =
            Pattern.compile("(?<![\\d:.])(\\d\\d)(:?)(\\d\\d)\\2(\\d\\d)(?<=T\\d{6}|:\\d\\d)");

    @TempDir
    private Path home;

    /** The sandbox must not depend on which versions of etcd the machine has. */
    @BeforeEach
    void offerOneEtcd() throws IOException {
        Path cache = Files.createDirectories(home.resolve(".cache/quorate/etcd"));
        Files.createSymbolicLink(
                cache.resolve(EtcdBinaries.V3_6),
                EtcdBinaries.etcd(EtcdBinaries.V3_6).getParent());
    }

    @AfterEach
    void stop() {
        SandboxProcesses.endAllBelow(home);
    }

    /** The built program stands in for the first command, the installation, which {@code PackagesE2E} tests. */
    @Test
    void readmeWorksFromTopToBottom() throws Exception {
        ManualPage readme = ManualPage.of(Path.of("README.md"));
        List<String> inShell = readme.blocks("sh").flatMap(String::lines).toList();
        List<String> inConsole = readme.indentedLines().toList();
        assertThat(inShell.getFirst()).startsWith("scripts/install ");
        ProcedureReplay replay = ProcedureReplay.onThisMachine("../../README.md", home);

        try (TerminalDriver console = replay.open("set -e\n" + String.join("\n", inShell.subList(1, inShell.size())))) {
            console.await("›");
            for (String command : inConsole.subList(0, inConsole.size() - 1)) {
                String output = typeAndConfirm(console, command);
                if (command.startsWith("recover ")) {
                    assertThat(output).contains("Next: cluster up");
                } else {
                    assertThat(output).as(command).doesNotContain("Error: ");
                }
            }

            assertThat(console.enter(inConsole.getLast()).awaitExit()).isZero();
            assertThat(console.transcript()).contains("3 of 3 voting members are healthy");
        }
        assertThat(home.resolve(".quorate/clusters/sandbox/members")).doesNotExist();
    }

    @Test
    void quorumLostForGood() throws Exception {
        ProcedureReplay replay = ProcedureReplay.onThisMachine("quorum-lost.md", home);
        prepare(replay, "sandbox up --etcd-version " + EtcdBinaries.V3_6);
        prepare(replay, "put /app/db/host db.example.com; snapshot save; put /app/motd hello; status");
        Waits.await("etcd1 has the last write")
                .until(() -> replay.run("quorate @etcd1 get /app/motd").contains("hello"));
        prepare(replay, "sandbox kill etcd2; sandbox kill etcd3");
        assertThat(replay.run("rm -r .quorate/clusters/sandbox/members/etcd[23]/var/lib/etcd/member"))
                .isEmpty();
        Waits.await("etcd1 has lost its leader")
                .until(() ->
                        replay.run("quorate @etcd1 endpoint status -w simple").contains("etcdserver: no leader"));

        replay.runRestAndCompare();
    }

    @Test
    void restoreToATime() throws Exception {
        ProcedureReplay replay = ProcedureReplay.onThisMachine("restore-to-a-time.md", home);
        prepare(replay, "sandbox up --etcd-version " + EtcdBinaries.V3_6 + "; put /app/db/host db.example.com");
        Process agent = startBackupAgent();
        try {
            awaitBackedUp(replay, agent, "/app/db/host");
            prepare(replay, "put /app/motd hello");
            awaitBackedUp(replay, agent, "/app/motd");
            Instant beforeMistake =
                    Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
            Waits.await("a later time").until(() -> Instant.now().isAfter(beforeMistake.plusSeconds(2)));
            prepare(replay, "del /app/ --prefix; put /app/motd oops; put /other/key value");
            awaitBackedUp(replay, agent, "/other/key");

            replay.showing("--at 10:42", "--at " + beforeMistake);
            replay.runRestAndCompare(output -> shifted(output, beforeMistake));
        } finally {
            agent.destroyForcibly().waitFor();
        }
    }

    /** Returns the command's output without colours. The editor turns bracketed paste on whenever it reads a command. */
    private static String typeAndConfirm(TerminalDriver console, String command) throws InterruptedException {
        int start = console.transcript().length();
        console.enter(command);
        while (true) {
            Screen screen = console.await(
                    "the end of " + command,
                    now -> !ProcedureReplay.answer(now).isEmpty()
                            || (now.cursorLine().contains("›")
                                    && console.transcript().indexOf("\033[?2004h", start) >= 0));
            String answer = ProcedureReplay.answer(screen);
            if (answer.isEmpty()) {
                return console.transcript().substring(start).replaceAll("\033\\[[\\d;]*m", "");
            }
            console.enter(answer)
                    .await("the answer", now -> ProcedureReplay.answer(now).isEmpty());
        }
    }

    private static void prepare(ProcedureReplay replay, String commands) throws Exception {
        String selection = commands.startsWith("sandbox up") ? " && quorate use sandbox" : "";
        assertThat(replay.run("quorate -c '" + commands + "'" + selection)).doesNotContain("Error");
    }

    private Process startBackupAgent() throws IOException {
        ProcessBuilder agent = new ProcessBuilder(BuiltProgram.PROGRAM, "snapshot", "follow", "backups")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("agent.log").toFile());
        agent.environment().put("HOME", home.toString());
        agent.environment().remove("QUORATE_HOME");
        return agent.start();
    }

    private static void awaitBackedUp(ProcedureReplay replay, Process agent, String key) {
        String read = "quorate snapshot get backups " + key
                + " --print-value-only >value 2>&1 && test -s value && echo found";
        Waits.await(key + " in the backup", agent).until(() -> replay.run(read).contains("found"));
    }

    /** Moves all times by the same amount, so that {@code moment} reads 10:42:00. */
    private static String shifted(String output, Instant moment) {
        Duration shift = Duration.between(LocalTime.ofInstant(moment, ZoneOffset.UTC), LocalTime.of(10, 42));
        return TIME.matcher(output)
                .replaceAll(time -> LocalTime.parse(time.group(1) + ":" + time.group(3) + ":" + time.group(4))
                        .plus(shift)
                        .format(DateTimeFormatter.ofPattern(String.join(time.group(2), "HH", "mm", "ss"))));
    }
}

package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.session.StateDirectory;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.TerminalDriver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A session full of secrets at a real terminal, after which none of them is found anywhere. */
class SecretSessionE2E {

    /** Part of every secret. */
    private static final String MARK = "s3cr3t";

    @TempDir
    private Path home;

    private TerminalDriver console;

    @Test
    void leavesNoSecretInFilesJobsOrProcesses() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_6)
                        .with("--bcrypt-cost=4")
                        .start();
                TerminalDriver terminal = TerminalDriver.program(
                                Path.of("scripts", "quorate").toAbsolutePath().toString(), "--debug")
                        .environment(
                                "ETCDCTL_ENDPOINTS", etcd.endpoints().getFirst().text())
                        .environment("QUORATE_HOME", home.toString())
                        .environment("BOB", MARK + "-env")
                        .directory(home)
                        .size(200, 100)
                        .timeout(Duration.ofSeconds(90))
                        .start()) {
            console = terminal;
            assertThat(console.await("●1/1").text())
                    .contains("You are working on", "Type exit or press Ctrl-D to quit");
            run("record start recorded", "›");
            logIn();
            useSecrets();

            assertThat(run("jobs", "watch /app/")).contains("--user root:***").doesNotContain(MARK);
            assertThat(run("history", "auth enable")).doesNotContain(MARK);
            assertThat(run("whoami", "roles: root")).contains("user: root", "login: password");
            assertThat(console.enter("top").await("job [").text()).doesNotContain(MARK);
            console.type("q").await("roles: root");
            assertThat(commandLines()).contains("grep -v unwanted").doesNotContain(MARK);
            console.enter("exit").await("and exit?");
            assertThat(console.enter("yes").awaitExit()).isZero();
        }
        try (Stream<Path> all = Files.walk(home)) {
            List<Path> files = all.filter(Files::isRegularFile).toList();
            assertThat(files)
                    .contains(
                            home.resolve("history"),
                            home.resolve("audit.jsonl"),
                            home.resolve("recorded"),
                            new StateDirectory(home).libraryLog());
            assertThat(files)
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .as(file.toString())
                            .doesNotContain(MARK));
        }
    }

    private void logIn() throws Exception {
        run("user add root:s3cr3t-root", "User root created");
        run("user grant-role root root", "granted");
        run("auth enable --yes --user root:s3cr3t-root", "Authentication Enabled");
        console.enter("clear");
        console.enter("set user root").awaitCursorLine("Password for root:");
        console.enter("s3cr3t-wrong").await("The password is incorrect");
        assertThat(console.enter("s3cr3t-root").await("root@").text()).doesNotContain(MARK);
        run("set insecure-skip-tls-verify off", "NOT-LOGGED-IN");
        console.enter("s3cr3t-root").await("may be a password");
        console.enter("clear");
        run("put a b &", "is waiting for an answer");
        console.enter("fg").awaitCursorLine("Password for root:");
        assertThat(console.enter("s3cr3t-root").await("root@").text())
                .contains("OK")
                .doesNotContain(MARK);
    }

    private void useSecrets() throws Exception {
        run("user add ann --new-user-password=s3cr3t-ann &", "] done");
        run("user add bob --new-user-password @env:BOB", "User bob created");
        run("put /app/token 's3cr3t value' &", "] done");
        run("etcdctl put -- /app/PASSWORD s3cr3t-2 | cat", "OK");
        run("txn --then 'put /app/secret s3cr3t-3' &", "] done");
        run("ptu /app/token s3cr3t-typo &", "unknown command");
        run("every -n 1 1s get a --user root --password s3cr3t-root &", "] done");
        run("get a --user ann:s3cr3t-not", "Error");
        run("s3cr3t-stray &", "may be a password");
        run("watch /app/ --prefix --rev 1 --user root:s3cr3t-root | grep -v unwanted --line-buffered &", "started");
        console.enter("fg").await("s3cr3t value");
        console.press(Key.CTRL_Z).await("] running");
    }

    /** Runs {@code line} on an empty screen, and returns the screen once it has {@code expected} and a prompt. */
    private String run(String line, String expected) throws Exception {
        console.await("a prompt", screen -> screen.cursorLine().endsWith("›"));
        console.press(Key.CTRL_L).await("an empty screen", screen -> screen.cursorRow() == 0);
        return console.enter(line)
                .await(
                        expected + " after " + line,
                        screen -> screen.cursorRow() > 0
                                && screen.contains(expected)
                                && screen.cursorLine().endsWith("›"))
                .text();
    }

    private static String commandLines() {
        return ProcessHandle.current()
                .descendants()
                .flatMap(process -> process.info().commandLine().stream())
                .collect(Collectors.joining("\n"));
    }
}

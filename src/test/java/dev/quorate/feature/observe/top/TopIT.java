package dev.quorate.feature.observe.top;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.Screen;
import dev.quorate.testing.terminal.TerminalDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The live view on a real terminal, of a real cluster whose members hang. */
class TopIT {

    private static final Pattern WATCHED = Pattern.compile("leader changes \\d+ in (\\d+)s");

    @TempDir
    private static Path home;

    private static EtcdCluster etcd;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_6).members(3).start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    /** Runs {@code top} in a shell, so that what the terminal shows afterwards can be seen. */
    private static TerminalDriver top() throws Exception {
        String program =
                "'%s' -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -cp '%s' %s %s top"
                        .formatted(
                                Path.of(System.getProperty("java.home"), "bin", "java"),
                                System.getProperty("java.class.path"),
                                "dev.quorate.QuorateApplication",
                                String.join(" ", etcd.etcdctlFlags()));
        return TerminalDriver.program(
                        "sh", "-c", "trap : INT; echo before; " + program + "; echo status $?; stty -a; read end")
                .environment("QUORATE_HOME", home.toString())
                .timeout(Duration.ofSeconds(90))
                .start();
    }

    private static int watched(Screen screen) {
        Matcher watched = WATCHED.matcher(screen.text());
        return watched.find() ? Integer.parseInt(watched.group(1)) : 0;
    }

    private static void assertRestored(TerminalDriver terminal) throws Exception {
        assertThat(terminal.await(" echo ").text()).startsWith("before\nstatus").contains(" icanon ");
        assertThat(terminal.transcript()).contains("\u001b[?1049l").contains("\u001b[?25h");
    }

    @Test
    void goesOnWhileAMemberHangsAndRestoresTheTerminal() throws Exception {
        try (TerminalDriver terminal = top()) {
            assertThat(terminal.await("quorum 3/3").text()).doesNotContain("before");

            etcd.server(1).freeze();
            int then = watched(terminal.await("etcd2 unreachable"));
            terminal.await("newer frames", screen -> watched(screen) >= then + 2);
            terminal.resize(200, 40).await("RAFT INDEX");
            terminal.resize(60, 20)
                    .await("narrow table", screen -> screen.contains("NAME") && !screen.contains("RAFT INDEX"));
            etcd.server(1).thaw();
            terminal.await("quorum 3/3");

            terminal.press(Key.DOWN, Key.ENTER).await("version of etcd");
            terminal.press(Key.ESCAPE).await("q quit");
            terminal.press(Key.CTRL_C).await("status 0");
            assertRestored(terminal);
        } finally {
            etcd.server(1).thaw();
        }
    }

    @Test
    void restoresTheTerminalWhenASignalEndsTheProgram() throws Exception {
        try (TerminalDriver terminal = top()) {
            terminal.await("quorum 3/3");

            ProcessHandle.current()
                    .descendants()
                    .filter(process -> process.info()
                            .command()
                            .filter(command -> command.endsWith("java"))
                            .isPresent())
                    .forEach(ProcessHandle::destroy);

            terminal.await("status");
            assertRestored(terminal);
        }
    }
}

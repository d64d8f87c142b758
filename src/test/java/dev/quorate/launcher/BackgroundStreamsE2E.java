package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.terminal.Key;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines that one background process runs have the streams, statuses and signals of a new process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackgroundStreamsE2E {

    private static final String FAILING_OUTPUT = """
        q get big | head -n1; echo "${PIPESTATUS[0]}"
        exec 5> >(true); wait $!
        q get k >&5; echo $?
        tail -n1 quorate/audit.jsonl | grep -c ':141,'
        q get k >/dev/full; echo $?
        q get none --fail-missing 2>&5; echo $?
        """;
    private static final String FAILURES =
            "big\n141\n141\n1\nError: cannot write standard output: No space left on device\n6\n7\n";

    private EtcdCluster cluster;
    private BackgroundScripts scripts;
    private int starts;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        cluster = EtcdCluster.of(EtcdBinaries.V3_5).members(1).mutualTls().start();
        scripts = new BackgroundScripts(home, cluster);
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        Files.write(home.resolve("big"), bytes);
        for (int each = 0; each < 256; each++) {
            bytes[each] = (byte) ('-' + each);
        }
        Files.write(home.resolve("small"), Arrays.copyOf(bytes, 256));
        assertThat(scripts.run("q put k v; e put big <big")).isEqualTo("OK\nOK\n");
        assertThat(scripts.kept.starts()).isOne();
    }

    @BeforeEach
    void countStarts() throws IOException {
        starts = scripts.kept.starts();
    }

    @AfterAll
    void stop() throws IOException {
        try (EtcdCluster _ = cluster) {
            scripts.close();
        }
    }

    private String handedOver(String shell, String script) throws Exception {
        if (!shell.isEmpty()) {
            Tools.require(shell.split(" ")[0]);
        }
        String output = scripts.run("WITH_SHELL='" + shell + "'\n" + script);
        assertThat(scripts.kept.starts()).as("JVMs, after:%n%s", output).isEqualTo(starts);
        return output;
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash", "bash --posix", "busybox sh"})
    void passesEveryByteBothWays(String shell) throws Exception {
        assertThat(handedOver(shell, """
            for file in small big; do
                cat $file | q put bytes >/dev/null
                e get bytes --print-value-only | head -c -1 | cmp - $file
                q get bytes --print-value-only | head -c -1 | cmp - $file
            done
            q put -- $'z\\xfd\\n%s' '' >/dev/null; cmp <(q get z --prefix) <(e get z --prefix); e get z --prefix | wc -c
            { echo before; q get k; echo after; } >file; cat file
            q get none --fail-missing 2>error; echo "$? $(grep -c Error error)"
            """)).isEqualTo("7\nbefore\nk\nv\nafter\n7 1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash", "bash --posix", "busybox sh"})
    void reportsAClosedPipeAndAFullDisk(String shell) throws Exception {
        assertThat(handedOver(shell, FAILING_OUTPUT)).isEqualTo(FAILURES);
    }

    @Test
    @Tag("long")
    void aNewProcessReportsTheSame() throws Exception {
        assertThat(scripts.run("QUORATE_PERSIST=0\n" + FAILING_OUTPUT)).isEqualTo(FAILURES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "bash", "bash --posix", "busybox sh"})
    void aSignalEndsALineAndStoresNoHalfValue(String shell) throws Exception {
        assertThat(handedOver(shell, """
            rm -f open; mkfifo open; exec 5<>open; server=$(kept)
            for signal in INT TERM HUP KILL; do
                echo half >&5
                env --default-signal $WITH_SHELL "$QUORATE" put half-$signal <open & launcher=$!
                reading $launcher; { kill -$signal $launcher; wait $launcher; } 2>/dev/null; echo $?
                until_true "running $server; tail -n1 quorate/audit.jsonl | grep half-$signal | grep -q ':5,'"
            done
            e get half --prefix
            """)).isEqualTo("130\n143\n129\n137\n");
    }

    @Test
    void aSignalEndsALineWhoseReaderHasStalled() throws Exception {
        assertThat(handedOver("", """
            mkfifo stalled; exec 5<>stalled
            "$QUORATE" get big >&5 2>/dev/null & launcher=$!
            reading $launcher; kill $launcher; wait $launcher; echo $?
            """)).isEqualTo("143\n");
    }

    @Test
    void takesInputOnlyIfTheLineReadsIt() throws Exception {
        assertThat(handedOver("", """
            printf '1\\n2\\n' | while read -r each; do q put loop "$each"; done
            mkfifo endless; exec 5<>endless; printf '\\nget loop\\n\\n\\n' >&5; q txn <endless
            """)).isEqualTo("OK\nOK\nSUCCESS\n\nloop\n2\n");
    }

    @Test
    void aTransactionReadsTheFilesOfItsCaller() throws Exception {
        String output = handedOver("", """
            mkdir other; echo -n wrong >value; cd other; echo -n right >value; ln -s /dev/stdin link
            printf '\\nput read --from-file value\\n\\n\\n' | q txn >/dev/null
            printf '\\nput read --from-file link\\n\\n\\n' | q txn 2>&1 | grep -o 'QUORATE_PERSIST=0'; e get read
            """);

        assertThat(output).isEqualTo("QUORATE_PERSIST=0\nread\nright\n");
    }

    @Test
    void parallelLinesGetTheirOwnAnswersAndAreAllRecorded() throws Exception {
        assertThat(handedOver("", """
            for caller in $(seq 12); do
                for each in 1 2 3 4; do
                    q put many/$caller/$each $caller$each >/dev/null
                    [ "$(q get many/$caller/$each --print-value-only)" = $caller$each ] || echo wrong
                done &
            done; wait
            e get many/ --prefix -w fields | grep -c '"Version" : 1$'; grep -c many/ quorate/audit.jsonl
            """)).isEqualTo("48\n96\n");
    }

    @Test
    void nothingOfOneLineAppliesToTheNext() throws Exception {
        assertThat(handedOver("", """
            ETCDCTL_HEX=true q get k; q put k other --dry-run &>/dev/null; q get k --keys-only; q put k v; q get k
            q get k; tail -n2 quorate/audit.jsonl | grep -c 'get k'
            """)).isEqualTo("\\x6b\n\\x76\nk\n\nOK\nk\nv\nk\nv\n2\n");
    }

    @Test
    void leavesNoSecretInFilesOrInTheBackgroundProcess() throws Exception {
        assertThat(handedOver("", """
            q --user ann:hush put quiet hush
            find "$XDG_RUNTIME_DIR" -type f -exec grep -ls hush {} + ; grep -l hush /proc/$(kept)/cmdline
            find "$XDG_RUNTIME_DIR" -mindepth 1 \\( -type d -o -type p \\) -perm /077
            """)).isEqualTo("OK\n");
    }

    @Test
    void asksAndDrawsTablesAtATerminal() throws Exception {
        String script =
                "q put ask/1 x; q put ask/2 y; q member list; q del ask/ --prefix; q --user ann get k; q put typed";
        try (TerminalDriver terminal = scripts.atTerminal(script + "; echo status $?")) {
            terminal.await("(yes/no)");
            terminal.enter("yes").await("Password for ann:");
            terminal.enter("hush")
                    .await("the answer", screen -> screen.toString().matches("(?s).*ann:.*\\bv\\b.*"));
            terminal.enter("shown").press(Key.CTRL_D).await("status 0");

            assertThat(terminal.transcript()).contains("PEER", "shown").doesNotContain("hush");
        }
        assertThat(handedOver("", "e get ask/ --prefix; e get typed")).isEqualTo("typed\nshown\n\n");
    }

    @Test
    void ctrlCAtAPasswordTurnsTheEchoOnAgain() throws Exception {
        String script = "trap : INT; q --user ann get k; echo status $?; stty -a | grep -o ' -\\?echo '";
        try (TerminalDriver terminal = scripts.atTerminal(script)) {
            terminal.await("Password for ann:");
            terminal.press(Key.CTRL_C).awaitExit();

            assertThat(terminal.transcript()).endsWith("status 130\r\n echo \r\n");
        }
    }

    @Test
    void underTheNameEtcdctlATerminalGetsNoTable() throws Exception {
        try (TerminalDriver terminal = scripts.atTerminal("ln -s \"$QUORATE\" etcdctl; ./etcdctl member list")) {
            assertThat(terminal.awaitExit()).isZero();
            assertThat(terminal.transcript()).contains(", started, ");
        }
        assertThat(scripts.kept.starts()).isEqualTo(starts);
    }
}

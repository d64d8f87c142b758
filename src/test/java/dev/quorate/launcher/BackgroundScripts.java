package dev.quorate.launcher;

import dev.quorate.testing.BackgroundProcesses;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs scripts of bash in which {@code q} is the launcher, with a background process, and {@code e} is etcdctl. */
final class BackgroundScripts implements AutoCloseable {

    private static final String PRELUDE = """
        cd "$HOME"
        q() { $WITH_SHELL "$QUORATE" "$@"; }
        e() { "$REAL" "$@"; }
        kept() { tail -qn1 "$XDG_RUNTIME_DIR"/quorate-kept-*/1 | cut -d' ' -f1; }
        until_true() { for _ in $(seq 600); do if eval "$1"; then return; fi; sleep 0.1; done; echo "never: $1"; exit 1; }
        running() { kill -0 $1 2>/dev/null || { wait $1; echo "process $1 exited with status $?"; exit 1; }; }
        reading() { until_true "running $1; grep -qsx cat /proc/\\$(tr -d ' ' </proc/$1/task/$1/children)/comm"; }
        """;

    final BackgroundProcesses kept;
    final Map<String, String> variables = new HashMap<>();
    private final BuiltProgram program;

    BackgroundScripts(Path home, EtcdCluster cluster) throws IOException {
        kept = new BackgroundProcesses(home);
        program = new BuiltProgram(home);
        variables.putAll(kept.variables());
        variables.putAll(Map.of("LANG", "C.UTF-8", "LC_ALL", "C.UTF-8"));
        variables.put("REAL", EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString());
        variables.put("ETCDCTL_DIAL_TIMEOUT", "20s");
        variables.put("ETCDCTL_COMMAND_TIMEOUT", "20s");
        for (String flag : cluster.etcdctlFlags()) {
            String[] parts = flag.substring(2).split("=", 2);
            variables.put("ETCDCTL_" + parts[0].toUpperCase(Locale.ROOT).replace('-', '_'), parts[1]);
        }
    }

    /** What {@code script} prints, with both streams in one. */
    String run(String script) throws IOException, InterruptedException {
        return program.script("exec 2>&1\n" + PRELUDE + script, variables, List.of())
                .output();
    }

    /** {@code script} on a terminal. */
    TerminalDriver atTerminal(String script) throws IOException {
        TerminalDriver.Builder terminal = TerminalDriver.program("bash", "-c", PRELUDE + script)
                .timeout(Duration.ofMinutes(1))
                .environment("QUORATE", BuiltProgram.PROGRAM)
                .environment("HOME", program.home().toString())
                .environment("QUORATE_HOME", program.home().resolve("quorate").toString());
        variables.forEach(terminal::environment);
        return terminal.start();
    }

    @Override
    public void close() throws IOException {
        kept.close();
    }
}

package dev.quorate.change.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script gets another directory and another program, so that it cannot meet a real control plane. */
class ControlPlaneScriptTest {

    /** Plays a kubelet that starts the program during the second pause. The process exits by itself when its input ends. */
    private static final String LATE_START = """
            pauses=0
            sleep() {
                pauses=$((pauses + 1))
                [ $pauses = 2 ] || { command sleep 0.05; return; }
                command sleep 30 2>&- | ./NAME >&- 2>&- &
                until [ -n "$(processes NAME)" ]; do command sleep 0.05; done
                : >started
            }
            """;

    private final String program = "api-" + UUID.randomUUID().toString().substring(0, 8);

    @TempDir
    private Path base;

    @Test
    void stopsAProgramThatTheKubeletStartsAfterItsManifestWasMoved() throws IOException {
        Files.createSymbolicLink(base.resolve(program), Path.of("/bin/sh"));
        Files.writeString(Files.createDirectory(base.resolve("manifests")).resolve("pod.yaml"), "- " + program + "\n");

        run(LATE_START.replace("NAME", program), "stop");

        assertThat(base.resolve("started")).exists();
        assertThat(ControlPlaneState.parse(run("", "show")).isDown()).isTrue();
    }

    private String run(String functions, String action) {
        String script = ShellScript.file("control-plane", "")
                .withProcessFunctions()
                .text()
                .replace("/etc/kubernetes", base.toString())
                .replace("kube-scheduler kube-controller-manager kube-apiserver", program);
        return Shell.run(base, List.of("sh", "-c", functions + script, "sh", action));
    }
}

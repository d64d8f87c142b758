package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.feature.practice.sandbox.SandboxProcesses;
import dev.quorate.testing.SandboxTurn;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Either sign of Kubernetes stops a rotation once, also if no API server runs. */
@Tag("long")
@ExtendWith(SandboxTurn.class)
class ApiServerPauseIT {
    private static final String ROTATE = "pki rotate-ca sandbox --soak 0s --allow-outage --yes";

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        SandboxProcesses.endAllBelow(home);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put /registry/namespaces/a b",
                "pki export apiserver-etcd-client --format kubeadm --to HOME/out",
            })
    void stopsAfterTheFirstStep(String sign) {
        program().commandSucceeds("sandbox up --members 1");
        program().commandSucceeds(sign.replace("HOME", home.toString()) + " --context sandbox");
        Path next = home.resolve("clusters/sandbox/pki/next");

        Program.Result stopped = program().runCommand(ROTATE);

        assertThat(stopped.status()).isOne();
        assertThat(stopped.error())
                .anyMatch(line -> line.startsWith("Paused: the rotation has stopped after step 1 of 3"));
        assertThat(next).exists();
        assertThat(program().runCommand("kube restart sandbox --yes").status()).isEqualTo(7);
        assertThat(program().commandSucceeds(ROTATE).text())
                .contains("step 1 of 3 is already done")
                .doesNotContain("up to date", "needs no restart", "Clients keep working during this step");
        assertThat(next).doesNotExist();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}

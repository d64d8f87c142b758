package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.LocalCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class V2LossIT {
    private static final String LOST = "all keys of the v2 API are lost";

    @TempDir
    private Path home;

    @Test
    void theAdviceTheDryRunAndTheConfirmationStateTheSameLoss() throws Exception {
        Program program = new Program(home).findingEtcd();
        LocalCluster cluster = withV2();
        try {
            cluster.up();
            program.scriptSucceeds("cluster up lab --yes; put kept 1");
            cluster.close();
            cluster.host("etcd1").files().delete(cluster.layout("etcd1").node().data());

            assertThat(program.runCommand("recover lab").output())
                    .contains(LOST)
                    .doesNotContain("--in-place");
            assertThat(program.runCommand("recover lab -w json").output()).contains("\"v2_keys\":true");
            assertThat(program.commandSucceeds("recover force-new-cluster lab --dry-run")
                            .output())
                    .contains(LOST);
            assertThat(program.commandFails("recover force-new-cluster lab").errorText())
                    .contains(LOST, "a Patroni that uses the v2 API");
        } finally {
            cluster.close();
        }
    }

    private LocalCluster withV2() {
        Map<Setting, String> options = Map.of(Setting.ofFlag("enable-v2").orElseThrow(), "true");
        return LocalCluster.of(home, 2)
                .changed(spec -> spec.withConfiguration(spec.configuration().withOptions(options)));
    }
}

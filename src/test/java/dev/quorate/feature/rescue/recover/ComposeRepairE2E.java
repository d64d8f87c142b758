package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.hosts.ContainerCluster;
import dev.quorate.testing.hosts.HostedCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member under Compose that has lost its volume is found, diagnosed and repaired. */
@Tag("hosts")
class ComposeRepairE2E {

    @Test
    void replacesAMemberThatHasLostItsVolume(@TempDir Path home) throws Exception {
        try (var cluster = new ContainerCluster(home, "docker", 3)) {
            cluster.loseVolumes("etcd2");
            HostedCluster console = cluster.console();

            String unknown = console.console()
                    .run("recover", "--hosts", console.address(1))
                    .output();
            cluster.shell("etcd1", "usermod -aG docker ops");
            String withoutSudo = console.console()
                    .run("recover", "--hosts", console.address(1), "--ssh-user", "ops")
                    .output();
            cluster.adopt();
            var colleague = new HostedCluster(Files.createDirectory(home.resolve("colleague")), console.hosts(), 3);
            colleague.allowSsh();
            List<String> repair = colleague
                    .run("recover --repair --yes --hosts " + console.address(1))
                    .error();

            assertThat(unknown).contains("cluster adopt", "member replace etcd2");
            assertThat(withoutSudo).contains("degraded").doesNotContain("no data");
            assertThat(repair).endsWith("done: member replace etcd2", "remaining: nothing");
            assertThat(console.refused("cluster upgrade 3.7 --cluster prod --yes"))
                    .contains("change the image of one container at a time");
            console.checkRuntime(_ -> {});
            cluster.assertRepaired(cluster.acknowledged());
        }
    }
}

package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class BackupAgentMemoryE2E {

    @TempDir
    Path home;

    @Test
    void catchesUpWithNinetyMegabytesInLittleMemory() throws Exception {
        BuiltProgram program = new BuiltProgram(home);
        String destination = home.resolve("place").toString();
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
                IndependentClient client = new IndependentClient(etcd.longTimeoutSettings())) {
            new BackupAgentProcess(program, etcd, destination).close();
            byte[] value = new byte[750_000];
            new Random(1).nextBytes(value);
            for (int number = 0; number < 90; number++) {
                client.put("large/" + number, Base64.getEncoder().encodeToString(value));
            }

            try (BackupAgentProcess agent = new BackupAgentProcess(program, etcd, destination)) {
                Waits.await("all changes").until(() -> {
                    try (BackupDestination opened =
                            new BackupDestination(new LocalStorage(Path.of(destination)), new StateDirectory(home))) {
                        return opened.end().orElseThrow().position().revision() == 91;
                    }
                });

                assertThat(agent.maxMemory()).isLessThan(200_000_000);
                assertThat(agent.stop()).doesNotContain("warning");
            }
        }
    }
}

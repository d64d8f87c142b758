package dev.quorate.feature.data.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeepAliveIT {

    @Test
    void saysAtATerminalThatTheLeaseIsGone(@TempDir Path home) {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            Program.Result result = new Program(home)
                    .atTerminal()
                    .run(
                            "lease",
                            "keep-alive",
                            "1234",
                            "--endpoints",
                            etcd.server(0).authority());

            assertThat(result.output()).contains("lease 0000000000001234 expired or revoked.");
        }
    }
}

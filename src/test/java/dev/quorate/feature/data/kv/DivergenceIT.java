package dev.quorate.feature.data.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transactions that would make members differ for good, and what is known to be wrong with a release. */
class DivergenceIT {

    private static final String RISKY = "\nput a b\nget a --rev=1\n\n\n";

    @TempDir
    Path home;

    @Test
    void isRefusedOnMembersBeforeTheFixUnlessItIsMeant() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            Result refused = run(etcd, RISKY, "txn");

            assertThat(refused.status()).isEqualTo(3);
            assertThat(refused.output()).isEmpty();
            assertThat(refused.error().getFirst()).contains("members of etcd 3.5.30 come to differ", "etcd#18667");
            assertThat(run(etcd, "", "get", "a").output()).isEmpty();
            assertThat(run(etcd, RISKY, "txn", "--yes").output()).startsWith("SUCCESS");
            assertThat(run(etcd, "\nget a --rev=1\n\nput a b\n\n", "txn").status())
                    .isZero();

            Result versions = run(etcd, "", "version", "--cluster");
            assertThat(versions.output()).startsWith("etcd1, 3.5.30\ncritical: a txn with a write");
            assertThat(run(etcd, "", "status").output()).contains("etcd 3.5.30, critical: a txn with a write");
        }
    }

    @Test
    void isSentToMembersThatHaveTheFix() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_7).start()) {
            assertThat(run(etcd, RISKY, "txn").output()).startsWith("SUCCESS");
            assertThat(run(etcd, "", "version", "--cluster").output()).isEqualTo("etcd1, 3.7.3\n");
        }
    }

    private Result run(EtcdCluster etcd, String input, String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(etcd.etcdctlFlags());
        return new Program(home).runWith(input, line.toArray(String[]::new));
    }
}

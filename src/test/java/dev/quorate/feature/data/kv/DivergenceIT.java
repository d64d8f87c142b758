package dev.quorate.feature.data.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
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
            Result refused = program(etcd).runWith(RISKY, "txn");

            assertThat(refused.status()).isEqualTo(3);
            assertThat(refused.output()).isEmpty();
            assertThat(refused.error().getFirst()).contains("can diverge permanently on etcd 3.5.30", "etcd#18667");
            assertThat(program(etcd).runWith("", "get", "a").output()).isEmpty();
            assertThat(program(etcd).runWith(RISKY, "txn", "--yes").output()).startsWith("SUCCESS");
            assertThat(program(etcd)
                            .runWith("\nget a --rev=1\n\nput a b\n\n", "txn")
                            .status())
                    .isZero();

            Result versions = program(etcd).runWith("", "version", "--cluster");
            assertThat(versions.output()).startsWith("etcd1, 3.5.30\ncritical: the members' data can diverge");
            assertThat(program(etcd).runWith("", "status").output()).doesNotContain("critical");
        }
    }

    @Test
    void isSentToMembersThatHaveTheFix() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_7).start()) {
            assertThat(program(etcd).runWith(RISKY, "txn").output()).startsWith("SUCCESS");
            assertThat(program(etcd).runWith("", "version", "--cluster").output())
                    .isEqualTo("etcd1, 3.7.5\n");
        }
    }

    private Program program(EtcdCluster etcd) {
        return new Program(home).withTrailingOptions(etcd.etcdctlFlags());
    }
}

package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.testing.TestPorts;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.TestCertificates;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members run, and something else keeps this machine from getting an answer. */
class MisleadingSilenceIT {

    @TempDir
    private Path home;

    @Test
    void aFailedHandshakeIsNotTakenForSilenceNorAGrpcPortForMissingMetrics() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .mutualTls()
                .with(pagesElsewhere("https"))
                .start()) {
            assertThat(new Program(home)
                            .runScript("recover --endpoints " + etcd.endpoints().getFirst())
                            .output())
                    .contains("the TLS handshake with the members fails", "--cacert")
                    .doesNotContain("there is no quorum", "--command-timeout");
            assertMetricsAreSkipped(etcd);
        }
    }

    @Test
    void aPlainPortThatServesOnlyGrpcLeavesNoCheckUnknown() throws Exception {
        try (EtcdCluster etcd =
                EtcdCluster.of(EtcdBinaries.V3_5).with(pagesElsewhere("http")).start()) {
            assertMetricsAreSkipped(etcd);
        }
    }

    @Test
    void noSnapshotIsOfferedWhileASurvivorOnlyLacksTheQuorumForALogin() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(2).start()) {
            new Program(home)
                    .scriptSucceeds(
                            "connect %s --save shop; snapshot save; put newer 1; user add root --new-user-password pw; user grant-role root root; auth enable --yes --user root:pw"
                                    .formatted(etcd.endpoints().getFirst()));
            etcd.server(1).kill();

            String advice = new Program(home)
                    .runScript("recover --context shop --user root:pw")
                    .output();

            assertThat(advice).contains("member/snap/db").doesNotContain("snapshot restore");
            assertEachCommandSays(
                    List.of("--context", "shop", "--user", "root:pw"),
                    "login needs a quorum",
                    "overloaded",
                    "--dial-timeout");
        }
    }

    @Test
    void anExpiredCertificateIsNamed() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .serverTls()
                .serverCertificate(TestCertificates::expiredServer)
                .start()) {
            assertEachCommandSays(etcd.etcdctlFlags(), "expired", "overloaded", "no quorum", "--dial-timeout");
        }
    }

    @Test
    void aWrongNameIsNamed() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .serverTls()
                .serverCertificate(TestCertificates::misnamedServer)
                .start()) {
            assertEachCommandSays(
                    etcd.etcdctlFlags(), "certificate is valid for", "overloaded", "no quorum", "--dial-timeout");
        }
    }

    @Test
    void aTimeoutIsNamedWithTheFlagThatChangesIt() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            etcd.server(0).freeze();
            assertEachCommandSays(etcd.etcdctlFlags(), "--dial-timeout", "certificate", "there is no quorum");
        }
    }

    /** Runs the three commands at the same time, because each may wait for its timeouts. */
    private void assertEachCommandSays(List<String> flags, String cause, String... others) throws InterruptedException {
        List<String> commands = List.of("recover", "status", "get key");
        List<Program.Result> results = new ParallelWork(commands.size())
                .all(commands, command -> new Program(home).runScript(command + " " + String.join(" ", flags)));
        assertThat(results)
                .extracting(result -> result.output() + result.error())
                .allSatisfy(said -> assertThat(said).contains(cause).doesNotContain(others));
    }

    private static String pagesElsewhere(String scheme) {
        return "--listen-client-http-urls=%s://127.0.0.1:%d".formatted(scheme, TestPorts.next("127.0.0.1"));
    }

    private void assertMetricsAreSkipped(EtcdCluster etcd) {
        assertThat(new Program(home)
                        .runScript("doctor --period 1ms -w prometheus " + String.join(" ", etcd.etcdctlFlags()))
                        .output())
                .contains("id=\"slow-fsync\",result=\"skipped\"")
                .doesNotContain("result=\"unknown\"");
    }
}

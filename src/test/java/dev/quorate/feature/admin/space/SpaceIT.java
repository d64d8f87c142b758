package dev.quorate.feature.admin.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.PlanHashes;
import dev.quorate.testing.TimeBounds;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.SteadyWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A database that is full, and the way out of it, as an operator goes it. */
class SpaceIT {

    private static final String QUOTA = "--quota-backend-bytes=4194304";

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void leadsOutOfAFullDatabaseInOnePlan(String version) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(version).with(QUOTA).start()) {
            fill(etcd);
            assertThat(program(etcd).run("status").output())
                    .contains(
                            " % full (",
                            " of 4.2 MB at etcd1)", "blocker: out of space: writes are refused", "next: space recover");
            assertThat(program(etcd).run("space").output())
                    .contains("writes are refused; run space recover", "  /k ", " in 1 key", " times");

            Result shown = program(etcd).run("space", "recover", "--dry-run");
            assertThat(shown.output())
                    .contains(
                            "Save a snapshot",
                            "compaction ",
                            "Defragment the database of etcd1",
                            "raised by etcd1",
                            "The plan has 5 steps.");
            program(etcd).fails("put", "a", "b");

            String hash = PlanHashes.in(shown.output());
            assertThat(program(etcd)
                            .run("space", "recover", "--keep=2", "--yes", "--approve", hash)
                            .error())
                    .anyMatch(line -> line.contains("differs from the approved plan"));
            assertThat(program(etcd).run("defrag", "--approve", hash).error())
                    .anyMatch(line -> line.contains("no plan to approve without --rolling"));
            assertThat(program(etcd).run("del", "/k").output())
                    .as("a new revision")
                    .isEqualTo("1\n");

            Result recovered = program(etcd).run("space", "recover", "--approve", hash);
            assertThat(recovered.status()).as(recovered.error().toString()).isZero();
            assertThat(recovered.error().getLast())
                    .startsWith("the compaction freed ")
                    .contains("auto-compaction-retention");
            assertThat(program(etcd).run("put", "a", "b").output()).isEqualTo("OK\n");
            assertThat(snapshots()).hasSize(1);
            assertThat(program(etcd).run("space", "recover", "--yes").error())
                    .containsExactly(
                            "nothing to recover: the NOSPACE alarm is not active, and no database is nearly full");
        }
    }

    @Test
    void leadsOutOfAFullDatabaseStepByStep() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).with(QUOTA).start()) {
            fill(etcd);

            String newest = program(etcd).run("compaction").error().stream()
                    .filter(line -> line.contains("the current revision is "))
                    .findFirst()
                    .orElseThrow()
                    .replaceFirst(
                            ".*the current revision is (\\d+); to keep only the current values, run compaction \\1.*",
                            "$1");
            program(etcd).succeeds("compaction", newest, "--physical");
            assertThat(program(etcd).run("defrag", "--cluster", "--dry-run").error())
                    .singleElement()
                    .asString()
                    .matches("http://127\\.0\\.0\\.1:\\d+ would be defragmented: [\\d.]+ MB, of which .+ is free");
            program(etcd).succeeds("defrag", "--cluster");

            Result disarmed = program(etcd).run("alarm", "disarm");
            assertThat(disarmed.output()).matches("memberID:\\d+ alarm:NOSPACE \n");
            assertThat(disarmed.error())
                    .singleElement()
                    .asString()
                    .matches("disarmed NOSPACE on etcd1 \\([0-9a-f]+\\)");
            assertThat(program(etcd).run("alarm", "disarm").error()).containsExactly("no alarm was active");
            assertThat(program(etcd).run("put", "a", "b").output()).isEqualTo("OK\n");

            fillWithKeys(etcd);
            assertThat(program(etcd)
                            .run("space", "recover", "--yes", "--no-snapshot")
                            .error())
                    .last()
                    .asString()
                    .endsWith("the database will soon be full again unless you delete keys or increase"
                            + " quota-backend-bytes on every member");
        }
    }

    @Test
    void keepsTheHistoryIfTheCurrentKeysExceedTheQuota() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            try (EtcdClient client = new GrpcClients().connect(etcd.longTimeoutSettings())) {
                var members = List.of(
                        new MemberSpace("small", 9_000_000, 9_000_000, Optional.of(1_000_000L)),
                        new MemberSpace("large", 9_000_000, 9_000_000, Optional.of(64_000_000L)));
                String value = "x".repeat(400_000);
                for (String key : List.of("/1", "/2", "/2", "/2")) {
                    program(etcd).succeeds("put", key, value);
                }
                assertThat(new LiveData(client, members).refusal()).isEmpty();

                program(etcd).succeeds("put", "/3", value);
                assertThat(new LiveData(client, members).refusal().orElseThrow().remedy())
                        .isEqualTo("raise quota-backend-bytes to 64000000 on small, and restart etcd there");
            }
            var cluster = new RunningCluster(
                    "test",
                    new GrpcClients(),
                    etcd.longTimeoutSettings(),
                    new Polling(_ -> {}, Duration.ofSeconds(1), Duration.ofSeconds(1)));
            var quotas = Map.of(etcd.endpoints().getFirst(), 1_000_000L);
            Waits.await("the keys are in the file")
                    .until(() -> new CompactHistory(cluster, 1, quotas).inspect() instanceof StepState.Blocked);

            defragmentsWhatACompactionOfAnIdleClusterHasFreed(etcd);
        }
    }

    private void defragmentsWhatACompactionOfAnIdleClusterHasFreed(EtcdCluster etcd) {
        program(etcd).scriptSucceeds("defrag; del / --prefix; put a b; compaction --keep 1");
        assertThat(program(etcd)
                        .succeeds("defrag", "--when", "used < 200kB", "--dry-run")
                        .errorText())
                .contains(SizeRefresh.STALE);

        Waits.await("the end of the compaction")
                .untilAsserted(() -> assertThat(program(etcd)
                                .succeeds("defrag", "--when", "used < 200kB", "--yes")
                                .errorText())
                        .contains("database size is now"));
        assertThat(program(etcd).succeeds("lease", "list").output()).isEqualTo("found 0 leases\n");
    }

    /** First a cluster that becomes full and is recovered, then one that is only defragmented: a client writes all the time. */
    @Test
    void losesNoAcknowledgedWriteMeanwhile() throws Exception {
        try (EtcdCluster etcd =
                EtcdCluster.of(EtcdBinaries.V3_5).members(3).with(QUOTA).start()) {
            List<String> written = new ArrayList<>();
            try (SteadyWriter writer = SteadyWriter.impatient(etcd.settings(), "steady/1/")) {
                fill(etcd);
                Result recovered = program(etcd).run("space", "recover", "--yes");
                assertThat(recovered.status()).as(recovered.error().toString()).isZero();
                written.addAll(writer.end());
            }
            try (SteadyWriter writer = SteadyWriter.impatient(etcd.settings(), "steady/2/")) {
                Result defragmented = program(etcd).run("defrag", "--when", "fragmented >= 0%", "--yes");
                assertThat(defragmented.error()).anyMatch(line -> line.startsWith("defrag --rolling: done in"));
                written.addAll(writer.end());
                TimeBounds.measure(
                        "longest pause of writes during a rolling `defrag`",
                        writer.longestGap(),
                        Duration.ofSeconds(2));
            }
            assertThat(written).anyMatch(key -> key.startsWith("steady/2/"));
            assertThat(IndependentClient.missing(etcd.settings(), written)).isEmpty();
        }
    }

    @Test
    void takesTheQuotaFromTheAnswerWhereItIsThere() {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_7).with(QUOTA).start();
                EtcdClient client = new GrpcClients().connect(etcd.longTimeoutSettings())) {
            assertThat(client.maintenance().status(etcd.endpoints().getFirst()).dbSizeQuota())
                    .isEqualTo(4_194_304);
        }
    }

    private List<Path> snapshots() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(file -> file.toString().endsWith(".db")).toList();
        }
    }

    /** With old values of one key. */
    private void fill(EtcdCluster etcd) {
        fill(etcd, number -> "/k", 400_000);
    }

    /**
     * With keys that take about 60% of the quota, and with their old values. Keys alone could exceed the quota, because etcd compares
     * it with the size at its last commit. The values are small, as large ones leave many free pages.
     */
    private void fillWithKeys(EtcdCluster etcd) {
        fill(etcd, number -> "/k" + number % 110, 20_000);
    }

    private void fill(EtcdCluster etcd, IntFunction<String> key, int size) {
        String value = "x".repeat(size);
        for (int i = 0; i < 32_000_000 / size; i++) {
            Result put = program(etcd).run("put", key.apply(i), value);
            if (put.status() != 0) {
                assertThat(put.error().getFirst()).contains("database space exceeded");
                return;
            }
        }
        throw new AssertionError("the quota was never reached");
    }

    private Program program(EtcdCluster etcd) {
        return new Program(home)
                .withTrailingOptions(etcd.etcdctlFlags())
                .withTrailingOptions(List.of("--dial-timeout=20s", "--command-timeout=60s"));
    }
}

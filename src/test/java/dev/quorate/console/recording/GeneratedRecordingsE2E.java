package dev.quorate.console.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.terminal.TerminalDriver;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sessions that are typed at a terminal have the same effect on a cluster with other IDs and revisions. jetcd compares the two. */
@Timeout(600)
class GeneratedRecordingsE2E {

    private static final ByteSequence ROOT = ByteSequence.from("/", StandardCharsets.UTF_8);

    @TempDir
    private Path home;

    static List<Long> seeds() {
        return SeedList.chosen("1-2");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRecordingHasTheSameEffectOnAnotherCluster(long seed) throws Exception {
        var quorate = new BuiltProgram(home);
        List<String> recorded;
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_6).start();
                var judge = new IndependentClient(etcd.longTimeoutSettings())) {
            long start = advance(judge, seed % 2 == 0 ? 1 : 60);
            type(quorate, etcd, seed);
            recorded = state(judge, start);
        }

        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_6).start();
                var judge = new IndependentClient(etcd.longTimeoutSettings())) {
            long start = advance(judge, 20);
            Path file = home.resolve("session.qs");
            BuiltProgram.Result replay = quorate.script(
                    "\"$QUORATE\" connect \"$OTHER\" --save other \"$2\" \"$3\" && \"$QUORATE\" run \"$@\" --context other",
                    Map.of(
                            "SECRET_1",
                            "typed-in",
                            "SECRET_2",
                            "typed-in",
                            "OTHER",
                            etcd.endpoints().getFirst().text()),
                    List.of(file.toString(), "--dial-timeout=30s", "--command-timeout=60s"));

            assertThat(replay.status())
                    .as("%s%s", Files.readString(file), replay.error())
                    .isZero();
            assertThat(state(judge, start))
                    .as("%s", Files.readString(file))
                    .hasSizeGreaterThan(10)
                    .isEqualTo(recorded);
            assertThat(file).content().doesNotContain("typed-in");
        }
    }

    private static void type(BuiltProgram quorate, EtcdCluster etcd, long seed) throws Exception {
        try (TerminalDriver console = quorate.console()
                .environment("ETCDCTL_ENDPOINTS", etcd.endpoints().getFirst().text())
                .environment("ETCDCTL_DIAL_TIMEOUT", "30s")
                .environment("ETCDCTL_COMMAND_TIMEOUT", "60s")
                .environment("VISUAL", "sed -i '$a more'")
                .size(200, 60)
                .timeout(Duration.ofMinutes(2))
                .start()) {
            console.await("●1/1");
            var session = new GeneratedSession(console, seed);
            session.type("record start session.qs");
            session.typeAll();
            assertThat(session.type("record stop")).contains("recording saved");
        }
    }

    private static long advance(IndependentClient judge, int revisions) throws Exception {
        long revision = 0;
        for (int count = 0; count < revisions; count++) {
            revision = judge.put("earlier", "write").getRevision();
        }
        return revision;
    }

    /** The keys, members and users, and the oldest readable revision. Revisions are counted from {@code start}. */
    private static List<String> state(IndependentClient judge, long start) throws Exception {
        List<String> state = new ArrayList<>();
        var all = judge.call(etcd ->
                etcd.getKVClient().get(ROOT, GetOption.builder().isPrefix(true).build()));
        for (var key : all.getKvs()) {
            long ttl = key.getLease() == 0
                    ? 0
                    : judge.call(etcd -> etcd.getLeaseClient().timeToLive(key.getLease(), LeaseOption.DEFAULT))
                            .getGrantedTTL();
            state.add("%s=%s, version %d, revision %d, TTL %d"
                    .formatted(key.getKey(), key.getValue(), key.getVersion(), key.getModRevision() - start, ttl));
        }
        state.add("members: "
                + judge.call(etcd -> etcd.getClusterClient().listMember())
                        .getMembers()
                        .size());
        state.add(
                "users: " + judge.call(etcd -> etcd.getAuthClient().userList()).getUsers());
        long oldest = all.getHeader().getRevision();
        while (oldest > 1 && isReadable(judge, oldest - 1)) {
            oldest--;
        }
        state.add("compacted: " + (oldest - start));
        return state;
    }

    private static boolean isReadable(IndependentClient judge, long revision) throws InterruptedException {
        try {
            judge.call(etcd -> etcd.getKVClient()
                    .get(ROOT, GetOption.builder().withRevision(revision).build()));
            return true;
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("compacted");
            return false;
        }
    }
}

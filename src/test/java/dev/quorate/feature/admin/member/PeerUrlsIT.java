package dev.quorate.feature.admin.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Peer URLs that would end the members of a real cluster never reach it. */
class PeerUrlsIT {

    private static EtcdCluster etcd;

    @TempDir
    private Path home;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .members(3)
                .with("--strict-reconfig-check=false")
                .start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1:24481",
                "http://127.0.0.1",
                "http://127.0.0.1:24481/",
                "http://127.0.0.1:24481/x",
                "tcp://127.0.0.1:24481",
                "http://127.0.0.1:24481,",
                "http://127.0.0.1:24481,http://127.0.0.1:24481",
                "unix:///tmp/peer",
                "http://127.0.0.1:244811"
            })
    void nothingIsSentOfWhatEtcdCannotUse(String urls) {
        long before = proposals();
        List<Member> members = members();
        String id = members.get(1).hexId();

        for (String line :
                List.of("member update " + id, "member update etcd2", "member add new", "member add new --learner")) {
            Result result = program(etcd)
                    .run(Stream.concat(Stream.of(line.split(" ")), Stream.of("--peer-urls=" + urls))
                            .toArray(String[]::new));

            assertThat(result.status()).isEqualTo(128);
            assertThat(result.output()).isEmpty();
            assertThat(result.error().getFirst()).endsWith("; nothing was changed");
        }

        assertThat(proposals()).isEqualTo(before);
        assertThat(members()).isEqualTo(members);
        etcd.awaitHealthy();
    }

    @Test
    void theUrlOfAnotherMemberIsRefusedUnderAnotherSchemeToo() {
        String taken = etcd.server(0).peerUrl().replace("http:", "https:");
        List<Member> members = members();

        Result updated = program(etcd).run("member", "update", "etcd2", "--peer-urls=" + taken);
        Result added = program(etcd).run("member", "add", "new", "--learner", "--peer-urls=" + taken);

        assertThat(updated.error().getFirst())
                .isEqualTo("Error: " + taken + " is already the peer URL of etcd1; nothing was changed");
        assertThat(added.status()).isNotZero();
        assertThat(members()).isEqualTo(members);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.30", "3.6.16"})
    void theUrlsOfALearnerChangeOnlyWhereItStaysOne(String version) {
        try (EtcdCluster one =
                EtcdCluster.of(version).with("--strict-reconfig-check=false").start()) {
            Result added = program(one).run("member", "add", "new", "--learner", "--peer-urls=http://127.0.0.1:1");
            String id = added.output()
                    .substring(7, added.output().indexOf(" added"))
                    .strip();

            Result updated = program(one).run("member", "update", id, "--peer-urls=http://127.0.0.1:2");

            boolean keeps = version.equals("3.6.16");
            assertThat(updated.status() == 0)
                    .as(() -> String.join("\n", updated.error()))
                    .isEqualTo(keeps);
            assertThat(members(one))
                    .filteredOn(member -> !member.started())
                    .singleElement()
                    .satisfies(learner -> {
                        assertThat(learner.learner()).isTrue();
                        assertThat(learner.peerUrls()).containsExactly("http://127.0.0.1:" + (keeps ? 2 : 1));
                    });
        }
    }

    private static long proposals() {
        try (EtcdClient client = new GrpcClients().connect(etcd.longTimeoutSettings())) {
            return client.maintenance().status(etcd.endpoints().getFirst()).raftIndex();
        }
    }

    private static List<Member> members() {
        return members(etcd);
    }

    private static List<Member> members(EtcdCluster cluster) {
        try (EtcdClient client = new GrpcClients().connect(cluster.longTimeoutSettings())) {
            return client.membership().list(false).members();
        }
    }

    private Program program(EtcdCluster cluster) {
        return new Program(home).withLeadingOptions(cluster.etcdctlFlags());
    }
}

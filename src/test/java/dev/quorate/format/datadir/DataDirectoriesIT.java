package dev.quorate.format.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what real members leave behind when they are killed. */
class DataDirectoriesIT {

    private static final int WRITES = 20;

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void readsWhatAKilledMemberHasStored(String version) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(version).start()) {
            EtcdServer server = etcd.server(0);
            etcd.awaitVersions();
            for (int i = 0; i < WRITES; i++) {
                etcdctl(etcd, version, "put", "key" + i, "value");
            }
            String status = etcdctl(etcd, version, "endpoint", "status", "--write-out=fields");
            server.kill();

            DataDirectory found =
                    DataDirectories.local().read(server.dataDirectory()).orElseThrow();

            assertThat(status)
                    .contains("\"ClusterID\" : " + Long.toUnsignedString(found.clusterId()))
                    .contains("\"MemberID\" : " + Long.toUnsignedString(found.memberId()))
                    .contains("\"RaftIndex\" : " + found.lastIndex())
                    .contains("\"RaftTerm\" : " + found.lastTerm());
            assertThat(found.startable()).isTrue();
            assertThat(found.highestRevision()).isGreaterThanOrEqualTo(1 + WRITES);
            MemberDatabase database = found.database().orElseThrow();
            assertThat(database.cluster().members()).extracting(Member::name).containsExactly("etcd1");
            assertThat(database.storageVersion().map(EtcdVersion::minorVersion))
                    .isEqualTo(EtcdVersion.parse(version)
                            .filter(etcdVersion -> etcdVersion.minor() >= 6)
                            .map(EtcdVersion::minorVersion));
        }
    }

    /** The restore leaves etcd1, etcd2 and etcd3 in the database. It gives etcd1 a new ID, and the same peer URL. */
    @Test
    void listsOnlyThePresentMembersAfterARestoreWithEtcd34() throws Exception {
        String version = EtcdBinaries.V3_4;
        try (EtcdCluster etcd = EtcdCluster.of(version).members(3).start()) {
            EtcdServer server = etcd.server(0);
            Path data = server.dataDirectory();
            etcd.awaitVersions();
            etcdctl(etcd, version, "put", "key", "value");
            restoreAlone(etcd, server, server);

            DataDirectory restored = DataDirectories.local().read(data).orElseThrow();
            assertThat(restored.database().orElseThrow().cluster().members())
                    .containsExactly(
                            new Member(restored.memberId(), "etcd1", List.of(server.peerUrl()), List.of(), false));

            server.start();
            server.awaitHealthy();
            etcdctlAt(etcd, server, "member", "add", "later", "--learner", "--peer-urls=http://127.0.0.1:1");
            Waits.await("the learner is in the database")
                    .until(() ->
                            membersIn(DataDirectories.local()
                                            .database(server.dataDirectory().resolve("member/snap/db")))
                                    .stream()
                                    .anyMatch(Member::learner));
            server.kill();

            DataDirectories local = DataDirectories.local();
            assertThat(List.of(
                            local.read(data).orElseThrow().database(),
                            local.identity(data).orElseThrow().database(),
                            local.examine(data, data.resolve("member/wal"), 0)
                                    .orElseThrow()
                                    .database()))
                    .allSatisfy(database -> assertThat(membersIn(database))
                            .extracting(member -> member.id() == restored.memberId(), Member::learner)
                            .containsExactlyInAnyOrder(tuple(true, false), tuple(false, true)));

            // Without the log, only the former entry of etcd1 is certain to be no member.
            assertThat(membersIn(local.examine(data, data.resolve("gone"), 0).flatMap(DataDirectory::database)))
                    .extracting(Member::name)
                    .containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3", "");
        }
    }

    /** No former member has the name or the peer URL of the restored one. */
    @Test
    void theFormerMembersDoNotReturnWithAnUpgradeToEtcd35() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_4).members(3).start()) {
            etcd.awaitVersions();
            EtcdServer server = etcd.joining("restored");
            restoreAlone(etcd, etcd.server(0), server);
            server.start();
            server.awaitHealthy();
            server.kill();
            server.startAs(EtcdBinaries.V3_5_OLD);
            server.awaitHealthy();
            Path data = server.dataDirectory();
            DataDirectories local = DataDirectories.local();
            Waits.await("3.5 has written to the database")
                    .until(() -> local.database(data.resolve("member/snap/db"))
                            .filter(database -> database.cluster().term() > 0)
                            .isPresent());
            server.kill();

            assertThat(membersIn(local.database(data.resolve("member/snap/db"))))
                    .hasSize(4);
            assertThat(membersIn(local.read(data).orElseThrow().database()))
                    .extracting(Member::name)
                    .containsExactly("restored");
        }
    }

    /** Before 3.5.20, etcd does not store a promotion in the member list of its database (etcd issue 19557). */
    @Test
    void aPromotedLearnerVotes() throws Exception {
        String version = EtcdBinaries.V3_5_OLD;
        try (EtcdCluster etcd = EtcdCluster.of(version).start()) {
            EtcdServer joiner = etcd.joining("joiner");
            String added =
                    etcdctl(etcd, version, "member", "add", "joiner", "--learner", "--peer-urls=" + joiner.peerUrl());
            joiner.start();
            DataDirectories local = DataDirectories.local();
            Path data = joiner.dataDirectory();
            Waits.await("it is a learner")
                    .until(() ->
                            local.read(data).filter(DataDirectory::isLearner).isPresent());

            Waits.await("the promotion")
                    .ignoreExceptions()
                    .untilAsserted(() -> etcdctl(etcd, version, "member", "promote", added.split("\\s+", -1)[1]));
            etcdctl(etcd, version, "put", "key", "value");
            Waits.await("the key is in both databases")
                    .until(() -> local.revision(data) > 1
                            && local.revision(etcd.server(0).dataDirectory()) > 1);
            joiner.kill();
            etcd.server(0).kill();

            assertThat(local.read(data).orElseThrow().isLearner()).isFalse();
            assertThat(local.read(etcd.server(0).dataDirectory()).orElseThrow().voters())
                    .isEqualTo(2);
        }
    }

    /** Kills the cluster, and gives {@code server} a snapshot of {@code source}, with etcd 3.4. */
    private static void restoreAlone(EtcdCluster etcd, EtcdServer source, EtcdServer server) throws IOException {
        etcdctlAt(etcd, source, "snapshot", "save", "saved.db");
        etcd.servers().subList(0, 3).forEach(EtcdServer::kill);
        source.loseData();
        etcdctlAt(
                etcd,
                server,
                "snapshot",
                "restore",
                "saved.db",
                "--data-dir=" + server.dataDirectory(),
                "--name=" + server.name(),
                "--initial-cluster=" + server.name() + "=" + server.peerUrl(),
                "--initial-cluster-token=restored",
                "--initial-advertise-peer-urls=" + server.peerUrl());
    }

    private static List<Member> membersIn(Optional<MemberDatabase> database) {
        return database.map(found -> found.cluster().members()).orElse(List.of());
    }

    private static void etcdctlAt(EtcdCluster etcd, EtcdServer server, String... words) {
        List<String> line = new ArrayList<>(
                List.of(EtcdBinaries.etcdctl(EtcdBinaries.V3_4).toString(), "--endpoints=" + server.authority()));
        line.addAll(List.of(words));
        Shell.run(etcd.directory(), line);
    }

    @Test
    void takesADatabaseThatWasNeverWrittenToForNoDataIfItsLogIsGone() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            Path data = etcd.server(0).dataDirectory();
            Waits.await("its first entries are in the database")
                    .until(() ->
                            DataDirectories.local().read(data).orElseThrow().consistentIndex() > 0);
            etcd.server(0).kill();

            assertThat(DataDirectories.local().examine(data, data.resolve("gone"), 0))
                    .isEmpty();
        }
    }

    /** The two others stop before the leader can send them the last write, so the leader never learns that it is committed. */
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void aNewClusterKeepsTheEntriesThatAreCommittedByHand(String version) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(version).members(3).start()) {
            etcdctl(etcd, version, "put", "before", "value");
            EtcdServer leader = etcd.server(etcd.leader());
            etcd.servers().stream().filter(server -> server != leader).forEach(EtcdServer::kill);
            assertThatThrownBy(() -> Shell.run(
                            etcd.directory(),
                            List.of(
                                    EtcdBinaries.etcdctl(version).toString(),
                                    "--endpoints=" + leader.authority(),
                                    "--command-timeout=300ms",
                                    "put",
                                    "last",
                                    "value")))
                    .isInstanceOf(IllegalStateException.class);
            leader.kill();
            MemberLog log = DataDirectories.local()
                    .read(leader.dataDirectory())
                    .orElseThrow()
                    .log();
            assertThat(log.commitIndex()).isLessThan(log.last().index());

            try (var file = new RandomAccessFile(log.end().file().toFile(), "rw")) {
                file.seek(log.end().position());
                file.write(log.commitOfAll());
            }
            leader.startWith("--force-new-cluster");
            leader.awaitHealthy();

            assertThat(Shell.run(
                            etcd.directory(),
                            List.of(
                                    EtcdBinaries.etcdctl(version).toString(),
                                    "--endpoints=" + leader.authority(),
                                    "get",
                                    "",
                                    "--prefix",
                                    "--keys-only")))
                    .contains("before", "last");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void findsNoDamageInALogOfSeveralFilesUntilAnOlderOneIsChanged(String version) throws Exception {
        try (EtcdCluster etcd =
                        EtcdCluster.of(version).with("--snapshot-count=10").start();
                var client = new IndependentClient(etcd.longTimeoutSettings())) {
            for (int i = 0; i < 70; i++) {
                client.put("key", "v".repeat(1_400_000));
            }
            etcd.server(0).kill();
            Path data = etcd.server(0).dataDirectory();
            Path log = data.resolve("member/wal");
            Path first = log.resolve("0000000000000000-0000000000000000.wal");
            DataDirectory whole =
                    DataDirectories.local().examine(data, log, Long.MAX_VALUE).orElseThrow();
            assertThat(whole.damage()).isEmpty();
            assertThat(whole.log().end().file()).isNotEqualTo(first);

            try (var file = new RandomAccessFile(first.toFile(), "rw")) {
                file.seek(30_000_000);
                file.writeInt(1);
            }
            DataDirectory damaged =
                    DataDirectories.local().examine(data, log, 0).orElseThrow();
            assertThat(damaged.damage().orElseThrow())
                    .contains(first.getFileName().toString());
            assertThat(damaged.kept()).isEqualTo(whole.kept());

            Files.delete(first);
            assertThat(DataDirectories.local()
                            .examine(data, log, 0)
                            .orElseThrow()
                            .damage())
                    .as("once etcd has purged it")
                    .isEmpty();
        }
    }

    private static String etcdctl(EtcdCluster etcd, String version, String... words) {
        List<String> line =
                new ArrayList<>(List.of(EtcdBinaries.etcdctl(version).toString()));
        line.addAll(List.of(words));
        line.addAll(etcd.etcdctlFlags());
        return Shell.run(etcd.directory(), line);
    }
}

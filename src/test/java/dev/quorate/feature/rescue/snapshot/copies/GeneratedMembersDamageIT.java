package dev.quorate.feature.rescue.snapshot.copies;

import static dev.quorate.feature.rescue.snapshot.copies.JournalWriter.done;
import static dev.quorate.feature.rescue.snapshot.copies.RestoredEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.rescue.snapshot.copies.RecordedFiles.Commit;
import dev.quorate.feature.rescue.snapshot.copies.RecordedFiles.Contents;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import io.etcd.jetcd.Client;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages the databases of a majority of three members. The first was the leader until it was cut off, and the others went on. In
 * every other history, its log ends with writes that were never committed. Ten consecutive seeds share one history.
 */
class GeneratedMembersDamageIT {

    private static final List<String> VERSIONS =
            List.of(EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7, EtcdBinaries.V3_5, EtcdBinaries.V3_4);
    private static final int SEEDS_OF_HISTORY = 10;

    @TempDir
    private static Path histories;

    private static List<RecordedFiles> members;
    private static String firstOfNewLeader;
    private static long recorded = -1;

    @TempDir
    private Path home;

    static List<Long> manySeeds() {
        return SeedList.chosen("10-49");
    }

    /** The old leader can be rebuilt exactly, and the newer member cannot. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followsTheNewestLog(boolean withGap) throws Exception {
        record(0);
        var random = new SplittableRandom(1);
        Path deposed = damaged(0, Optional.of(PageDamage.THREE_RECENT_LEAVES_ZEROED), random);
        Path newer = damaged(1, Optional.of(PageDamage.THREE_OLD_LEAVES_ZEROED), random);
        if (withGap) {
            damageLog(newer);
        }

        SalvageResult result = judged("deposed leader", List.of(deposed, newer), 0);

        assertThat(result.saysNothingIsLost()).isEqualTo(!withGap);
        assertThat(result.right(members.getLast().last())).isGreaterThan(99);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void savesAtLeastWhatOneMemberGives(long seed) throws Exception {
        long history = seed / SEEDS_OF_HISTORY;
        record(history);
        var random = new SplittableRandom(seed);
        List<Path> sources = new ArrayList<>();
        var title = new StringBuilder("seed %d, etcd %s".formatted(seed, version(history)));
        int absent = random.nextInt(5);
        for (int member : IntStream.range(0, 3).filter(each -> each != absent).toArray()) {
            Optional<PageDamage> damage = member == 0 && random.nextInt(4) == 0
                    ? Optional.empty()
                    : Optional.of(List.of(PageDamage.values()).get(random.nextInt(PageDamage.values().length)));
            sources.add(damaged(member, damage, random));
            title.append(
                    ", %d: %s".formatted(member, damage.map(PageDamage::name).orElse("undamaged")));
            if (member > 0 && random.nextInt(4) == 0) {
                damageLog(sources.getLast());
                title.append(" and a gap in its log");
            }
        }
        Collections.shuffle(sources, random);
        Contents truth = members.getLast().last();

        double together = judged(title.toString(), sources, history).right(truth);

        double alone =
                SalvageResult.of(sources.subList(0, 1), home, expected(history)).right(truth);
        assertThat(together).as("%s", title).isGreaterThanOrEqualTo(alone - 0.5); // a few old values have no checksum
    }

    private Path damaged(int member, Optional<PageDamage> damage, SplittableRandom random) throws Exception {
        RecordedFiles files = members.get(member);
        return files.copyTo(
                home.resolve("member" + member),
                damage.isPresent()
                        ? damage.get().of(files, random)
                        : Optional.of(files.commits().getLast().database()));
    }

    /** Makes a gap soon after the change of leader, so that the log does not continue the database of the old leader. */
    private static void damageLog(Path data) throws Exception {
        Path file = RecordedFiles.endOf(data).file();
        String log = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(file, log.replace(firstOfNewLeader, "########"), StandardCharsets.ISO_8859_1);
    }

    private SalvageResult judged(String title, List<Path> sources, long history) throws Exception {
        RecordedFiles newest = members.getLast();
        SalvageResult result = SalvageResult.of(sources, home, expected(history));
        System.out.printf("%s: %s, %.2f%% right%n", title, result.verdict(), result.right(newest.last()));

        assertThat(result.served().keys()).as("%s%n%s", title, result.said()).doesNotContainKey("/uncommitted");
        assertThat(result.differences(newest.last(), result.loss(), newest.log()))
                .as("%s%n%s", title, result.said())
                .isEmpty();
        return result;
    }

    private static SalvageResult.Expected expected(long history) {
        return new SalvageResult.Expected(
                version(history), false, members.getLast().last().leases());
    }

    private static String version(long history) {
        return VERSIONS.get((int) (history % VERSIONS.size()));
    }

    private static void record(long history) throws Exception {
        if (recorded == history) {
            return;
        }
        Path directory = Files.createTempDirectory(histories, "history");
        var writer = new JournalWriter(history);
        Path earlier = writeEarlier(version(history), writer, directory.resolve("earlier.db"));
        try (EtcdCluster etcd = RecordedHistory.start(
                RestoredEtcd.of(version(history), earlier).members(3).with("--election-timeout=3000"))) {
            List<EtcdServer> servers = new ArrayList<>(etcd.servers());
            Collections.swap(servers, 0, etcd.leader());
            List<EtcdServer> followers = servers.subList(1, 3);
            List<List<Commit>> commits = new ArrayList<>(write(writer, 200, servers.subList(0, 1)));
            cutOff(servers.getFirst(), followers, history % 2 == 0 ? 100 : 0);
            followers.forEach(EtcdServer::start);
            followers.forEach(EtcdServer::awaitHealthy);
            firstOfNewLeader = writer.nextMark();
            commits.addAll(write(writer, 60, followers));
            followers.forEach(EtcdServer::kill);
            members = new ArrayList<>();
            for (int each = 0; each < 3; each++) {
                Path data = servers.get(each).dataDirectory();
                members.add(RecordedFiles.keep(
                        data, directory.resolve("member" + each), commits.get(each), writer.retries()));
            }
        }
        recorded = history;
    }

    /** The log of an established cluster does not have everything. */
    private static Path writeEarlier(String version, JournalWriter writer, Path snapshot) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(version).start();
                Client client = RecordedHistory.connect(etcd.server(0), "")) {
            writer.use(client);
            writer.fill(400);
            writer.compact(0);
            RestoredEtcd.save(version, etcd, snapshot);
        }
        return snapshot;
    }

    /** Returns the last commits of each of {@code servers}. */
    private static List<List<Commit>> write(JournalWriter writer, int count, List<EtcdServer> servers)
            throws Exception {
        List<List<Commit>> commits =
                servers.stream().<List<Commit>>map(_ -> new ArrayList<>()).toList();
        try (Client first = RecordedHistory.connect(servers.getFirst(), "");
                Client last = RecordedHistory.connect(servers.getLast(), "")) {
            writer.use(first);
            writer.writeLarge();
            writer.writeAny(count);
            writer.retryAfterMissingLease();
            for (int commit = 0; commit < 5; commit++) {
                writer.writeAny(1);
                writer.writeLarge();
                Contents contents =
                        RecordedHistory.contentsOf(last, writer.leases()); // both have applied the write now
                for (int each = 0; each < servers.size(); each++) {
                    commits.get(each).add(Commit.of(servers.get(each).dataDirectory(), contents));
                }
            }
        }
        return commits;
    }

    /** Kills all. The leader gets {@code proposals} in the moment before it notices that it is alone. */
    private static void cutOff(EtcdServer leader, List<EtcdServer> followers, int proposals) throws Exception {
        Path data = leader.dataDirectory();
        try (Client client = RecordedHistory.connect(leader, "")) {
            done(client.getKVClient().get(bytes("/connected")));
            long before = DataDirectories.local().read(data).orElseThrow().lastIndex();
            followers.forEach(EtcdServer::kill);
            for (int each = 0; each < proposals; each++) {
                var _ = client.getKVClient().put(bytes("/uncommitted"), bytes("v" + each));
            }
            Waits.await("the proposals are in the log")
                    .until(() -> proposals == 0
                            || DataDirectories.local().read(data).orElseThrow().lastIndex() > before);
            leader.kill();
        }
    }
}

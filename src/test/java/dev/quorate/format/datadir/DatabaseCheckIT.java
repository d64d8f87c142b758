package dev.quorate.format.datadir;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.store.Integrity;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No file that real etcd has written may fail the check, because that would exclude a good member from a recovery. */
class DatabaseCheckIT {

    private static final List<String> VERSIONS =
            List.of(EtcdBinaries.V3_4, EtcdBinaries.V3_5_OLD, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7);

    private enum Event {
        COMPACTION,
        ALL_DELETED,
        DEFRAGMENTATION,
        ALARM,
        AUTHENTICATION,
        RAISED_RESTORE,
        FORCE_NEW_CLUSTER
    }

    static List<Long> oneSeed() {
        return SeedList.chosen("3");
    }

    static List<Long> manySeeds() {
        return SeedList.drawn(DatabaseCheckIT.class, 10, 0, 1, 2, 4, 5);
    }

    @ParameterizedTest
    @MethodSource("oneSeed")
    void passesWhatAKilledMemberLeaves(long seed) throws Exception {
        run(seed, 1);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void passesAfterEveryKill(long seed) throws Exception {
        run(seed, Event.values().length);
    }

    /** @param kills spread evenly over the events */
    private static void run(long seed, int kills) throws Exception {
        var random = new Random(seed * 0x9e3779b97f4a7c15L);
        String version = VERSIONS.get((int) (seed % VERSIONS.size()));
        List<Event> events = new ArrayList<>(List.of(Event.values()));
        Collections.shuffle(events, random);
        try (EtcdCluster etcd = EtcdCluster.of(version)
                .with("--bcrypt-cost=4", "--backend-batch-limit=" + (random.nextBoolean() ? 1 : 100))
                .with((seed % VERSIONS.size() < 3 ? "--experimental-" : "--") + "compaction-batch-limit=10")
                .start()) {
            EtcdServer server = etcd.server(0);
            var requests = new MixedRequests(server.authority(), seed, seed % 4 == 0);
            for (int i = 0; i < events.size(); i++) {
                write(requests, 40);
                happen(events.get(i), etcd, requests, random);
                if (i >= events.size() - kills) {
                    killWhileWriting(server, requests, random.nextInt(20));
                    assertSound(server.dataDirectory(), "after " + events.subList(0, i + 1));
                    start(server, requests);
                }
            }
            assertThatAWrongValueIsFound(server, requests);
        }
    }

    private static void happen(Event event, EtcdCluster etcd, MixedRequests requests, Random random) throws Exception {
        switch (event) {
            case COMPACTION -> requests.compact(random.nextInt(30));
            case ALL_DELETED -> {
                requests.deleteAll();
                requests.compact(0);
            }
            case DEFRAGMENTATION -> requests.defragment();
            case ALARM -> {
                requests.alarm(true);
                write(requests, 15);
                assertSound(whileFrozen(etcd), "with an alarm");
                requests.alarm(false);
            }
            case AUTHENTICATION -> {
                requests.enableAuthentication();
                write(requests, 30);
                assertSound(whileFrozen(etcd), "with authentication");
                requests.disableAuthentication();
            }
            case RAISED_RESTORE -> restoreRaised(etcd);
            case FORCE_NEW_CLUSTER -> {
                etcd.server(0).kill();
                etcd.server(0).startWith("--force-new-cluster");
                etcd.awaitHealthy();
            }
        }
    }

    private static Path whileFrozen(EtcdCluster etcd) {
        Path copy = etcd.directory().resolve("copy-" + System.nanoTime());
        etcd.server(0).freeze();
        Shell.run(
                etcd.directory(),
                List.of("cp", "-r", etcd.server(0).dataDirectory().toString(), copy.toString()));
        etcd.server(0).thaw();
        return copy;
    }

    private static void restoreRaised(EtcdCluster etcd) throws Exception {
        Path snapshot = etcd.directory().resolve("snapshot.db");
        String etcdctl = EtcdBinaries.etcdctl(EtcdBinaries.V3_5).toString();
        Shell.run(
                etcd.directory(),
                List.of(etcdctl, "--endpoints=" + etcd.server(0).authority(), "snapshot", "save", snapshot.toString()));
        assertThat(new SnapshotFile(snapshot).inspect().contradiction()).isEmpty();
        etcd.restoreRaised(snapshot, 1000);
    }

    private static void write(MixedRequests requests, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            requests.write();
            if (i % 2 == 0) {
                requests.administer();
            }
        }
    }

    private static void killWhileWriting(EtcdServer server, MixedRequests requests, int after) throws Exception {
        var written = new CountDownLatch(after);
        Thread writer = Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    requests.write();
                    written.countDown();
                }
            } catch (IOException | InterruptedException _) { // the member was killed
            }
        });
        for (int i = 0; i < 5; i++) {
            assertThat(whileRunning(server.dataDirectory())).isNotInstanceOf(Integrity.Damaged.class);
        }
        assertThat(written.await(1, TimeUnit.MINUTES)).isTrue();
        server.kill();
        writer.join();
    }

    private static void start(EtcdServer server, MixedRequests requests) throws Exception {
        server.start();
        server.awaitHealthy();
        requests.logIn();
    }

    /** Also as if the log began at a later entry, as it does once etcd has deleted its oldest files. */
    private static void assertSound(Path data, String when) throws Exception {
        assertThat(examine(data).integrity()).as(when).isInstanceOf(Integrity.Sound.class);
        List<LogFile.Entry> records = new ArrayList<>();
        LogReader.readAll(new CopiedFiles(), data.resolve("member/wal"), records::add);
        try (BoltDatabase database = BoltDatabase.open(data.resolve("member/snap/db"))) {
            for (int first = 0; first < records.size(); first += 7) {
                var writes = new LoggedWrites();
                var contents = new LogContents();
                for (LogFile.Entry record : records.subList(first, records.size())) {
                    contents.add(record);
                    writes.take(record);
                }
                LogCheck.run(database, DatabaseReader.read(database).cluster(), writes, contents, true);
            }
        }
    }

    private static void assertThatAWrongValueIsFound(EtcdServer server, MixedRequests requests) throws Exception {
        Path data = server.dataDirectory();
        requests.put("last", "the value that is damaged");
        Waits.await("the put is in the database").until(() -> text(data).contains("that is damaged"));
        requests.defragment();
        server.kill();
        assertThat(examine(data).integrity()).isEqualTo(new Integrity.Sound(true));

        Files.writeString(data.resolve("member/snap/db"), text(data).replace("is damaged", "is Damaged"), ISO_8859_1);

        assertThat(examine(data).damage().orElseThrow()).startsWith("the database lacks the write of log entry");
        start(server, requests);
        Waits.await("the damage is found while etcd serves it")
                .until(() -> whileRunning(data) instanceof Integrity.Damaged);
    }

    private static Integrity whileRunning(Path data) throws InterruptedException {
        return DataDirectories.local().checkRunning(data, data.resolve("member/wal"), Long.MAX_VALUE);
    }

    private static String text(Path data) throws IOException {
        return Files.readString(data.resolve("member/snap/db"), ISO_8859_1);
    }

    private static DataDirectory examine(Path data) throws InterruptedException {
        return DataDirectories.local()
                .examine(data, data.resolve("member/wal"), Long.MAX_VALUE)
                .orElseThrow();
    }
}

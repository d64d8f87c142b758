package dev.quorate.feature.rescue.snapshot.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code snapshot copy} on the files of one member with two histories. Both were restored from {@code past.db} with the same token, so
 * they have the same IDs, terms and indexes, and a raised revision.
 */
class DirectoryCopyIT {
    private static final String VERSION = EtcdBinaries.V3_5;

    @TempDir
    private static Path made;

    @TempDir
    private Path home;

    @BeforeAll
    static void writeTwoHistories() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(VERSION).start()) {
            put(etcd, "past", 1);
            RestoredEtcd.save(VERSION, etcd, made.resolve("past.db"));
            EtcdServer server = etcd.server(0);
            server.kill();
            Files.move(server.dataDirectory(), made.resolve("older"));
            for (String history : List.of("other", "data")) {
                RestoredEtcd.restore(VERSION, made.resolve("past.db"), etcd, server, RestoredEtcd.raising(VERSION));
                server.start();
                server.awaitHealthy();
                etcd.awaitVersions();
                RestoredEtcd.save(VERSION, etcd, made.resolve(history + "-unused.db"));
                put(etcd, history + "-early", 3);
                RestoredEtcd.save(VERSION, etcd, made.resolve(history + ".db"));
                put(etcd, history + "-late", 4);
                server.kill();
                Files.move(server.dataDirectory(), made.resolve(history));
            }
        }
        // etcd allocates 64 MB for each file of its log.
        Shell.run(made, List.of("sh", "-c", "rm -f */member/wal/*.tmp; truncate -s 100k */member/wal/*.wal"));
    }

    private static void put(EtcdCluster etcd, String name, int count) throws Exception {
        try (var client = new IndependentClient(etcd.longTimeoutSettings())) {
            for (int i = 0; i < count; i++) {
                client.put("/" + name + i, "v");
            }
        }
    }

    @BeforeEach
    void copyFiles() {
        sh("cp -r " + made + " in");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chmod -R a-w data                                                   | data
        true                                                                | data/member/snap/db
        true                                                                | data/member/snap data/member/wal
        true                                                                | data/member/wal/0000000000000000-0000000000000000.wal
        mkdir flat; mv data/member/snap/db data/member/wal/* flat           | flat
        ln -s data/member/snap/db link                                      | link
        mkdir -p disk/var/lib; mv data/member disk/var/lib/member.bak       | disk
        touch data/member/wal/._0000000000000000-0000000000000000.wal; tar czf a.tgz -C data . | a.tgz
        mv data/member/wal logs; ln -s /nowhere data/member/wal; tar cSPf a.tar $PWD/data $PWD/logs | a.tar
        mv data/member/wal logs; tar cf logs.tar logs                       | data --wal-dir logs.tar
        """)
    void readsADirectoryHoweverItWasCopied(String preparation, String sources) {
        sh("cd in; " + preparation);
        String before = sh("find in -type f -exec cksum {} + | sort");

        Program.Result copied = copy(sources);

        assertThat(copied.errorText())
                .contains("no acknowledged write is lost", "without a checksum")
                .doesNotContain("damaged");
        assertThat(program()
                        .commandSucceeds("snapshot ls " + home.resolve("out.db"))
                        .output())
                .contains("/past0", "/data-late3");
        assertThat(sh("find in -type f -exec cksum {} + | sort")).isEqualTo(before);
        sh("chmod -R u+w in");
    }

    @ParameterizedTest
    @CsvSource({"data.db.gz, 4, 2000000005", "data-unused.db, 7, 2000000002"})
    void replaysTheLogOntoASnapshotOfTheSameHistory(String snapshot, int writes, long revision) throws Exception {
        sh("cd in; gzip data.db; touch other.db; truncate -s 5000 data/member/snap/db");

        Program.Result copied = copy("data other.db " + snapshot);

        assertThat(copied.errorText())
                .contains("on top of the snapshot %s, which regains %d write requests after revision %d"
                        .formatted(snapshot, writes, revision))
                .contains("the log regained revisions %d to 2000000009".formatted(revision + 1));
        assertThat(RestoredEtcd.keys(VERSION, home.resolve("out.db")))
                .hasSize(8)
                .containsKey("/data-late3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true                                        | data older                       | from different clusters, or from before and after a restore
        rm data/member/snap/db                      | data                             | no snapshot was found to apply them to
        rm data/member/snap/db                      | data other.db                    | other.db does not connect to them, because its last changes were not found in the log
        rm data/member/snap/db                      | data past.db                     | past.db does not connect to them
        rm data/member/snap/db; echo x >> data.db   | data data.db                     | because it is damaged
        true                                        | data --wal-dir other/member/wal  | the write-ahead log does not match the database
        true                                        | data --wal-dir data.db           | contains no write-ahead log
        tar czf a.tgz data; truncate -s -300 a.tgz  | a.tgz                            | the file is truncated or damaged
        true                                        | data/membre                      | data/membre does not exist
        true                                        | data.db other.db                 | only for data directories
        """)
    void refusesAndWritesNothing(String preparation, String sources, String error) {
        sh("cd in; " + preparation);

        Program.Result refused = copy(sources);

        assertThat(refused.status()).isNotZero();
        assertThat(refused.errorText()).contains(error);
        assertThat(home.resolve("out.db")).doesNotExist();
    }

    @Test
    void ranksDirectoriesAndSaysWhatIsLost() {
        sh("cd in; mkdir -p stale/member/snap; head -c -32 data.db > stale/member/snap/db");

        assertThat(copy("stale data --dry-run").errorText())
                .containsSubsequence(
                        "1. " + home.resolve("in/data") + " has its database and its log",
                        "2. " + home.resolve("in/stale") + " is damaged");
        assertThat(home.resolve("out.db")).doesNotExist();
        assertThat(copy("stale").errorText()).contains("warning: writes after revision 2000000005 may be lost");
    }

    @Test
    void skipsADirectoryThatCannotBeRead() {
        sh("cd in; cp -r data lost; ln -sf /nowhere lost/member/wal/*.wal");

        assertThat(copy("lost data").errorText())
                .contains("warning: skipping " + home.resolve("in/lost"), "no acknowledged write is lost");
    }

    @Test
    void writesNeitherIntoADataDirectoryNorOverAFile() {
        Path in = home.resolve("in");

        for (String target : List.of("other", "data/member/snap/new.db", "past.db")) {
            program()
                    .fails(
                            "snapshot",
                            "copy",
                            in.resolve("data").toString(),
                            in.resolve(target).toString());
        }

        sh("diff -r in " + made);
    }

    private Program.Result copy(String sources) {
        return program()
                .runCommand(Stream.of(sources.split(" "))
                        .map(word -> word.startsWith("--")
                                ? word
                                : home.resolve("in").resolve(word).toString())
                        .collect(Collectors.joining(" ", "snapshot copy ", " " + home.resolve("out.db"))));
    }

    private String sh(String script) {
        return Shell.run(home, List.of("sh", "-ec", script));
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}

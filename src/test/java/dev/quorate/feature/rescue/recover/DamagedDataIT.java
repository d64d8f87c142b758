package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a cluster of one member are damaged, and what {@code recover} says to type keeps every key. */
@Timeout(300)
class DamagedDataIT {

    @TempDir
    private Path home;

    private LocalCluster cluster;
    private final List<String> keys = new ArrayList<>();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void keepsAllKeys() throws Exception {
        rescueFromLogAndDatabase(EtcdBinaries.V3_5);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void keepsAllKeysInOtherVersions(String version) throws Exception {
        rescueFromLogAndDatabase(version);
    }

    private void rescueFromLogAndDatabase(String version) throws Exception {
        start(version);
        write("first");
        cluster.close();
        Files.write(member("snap/db"), new byte[20_000]);
        assertThat(followAdvice("using only its log up to index"))
                .contains("data up to revision")
                .doesNotContain("later writes are lost");

        write("second");
        cluster.host("etcd1").services().stop("etcd");
        Path older = Files.copy(member("snap/db"), home.resolve("older"));
        program().runScript("cluster up --yes");
        write("third");
        cluster.close();
        Files.copy(older, member("snap/db"), StandardCopyOption.REPLACE_EXISTING);
        damageLogAt("second-3");
        assertThat(followAdvice("using only its database and its log up to index"))
                .contains("any later writes are lost");
    }

    @Test
    void restoresACopyOfTheDatabaseWithoutLoweringTheRevision() throws Exception {
        start(EtcdBinaries.V3_5);
        write("first");
        cluster.host("etcd1").services().stop("etcd");
        Path copy = Files.copy(member("snap/db"), home.resolve("db"));
        cluster.host("etcd1").files().delete(member("wal"));
        assertThat(program().runScript("recover").output())
                .contains("is mounted", "or: recover force-new-cluster")
                .doesNotContain("data lost");
        program().scriptSucceeds("recover force-new-cluster --yes");
        assertThat(cluster.missing(keys)).isEmpty();
        long before = write("second");

        Program.Result restored = program().runScript("recover restore " + copy + " --yes");

        assertThat(restored.status()).as("%s", restored.error()).isZero();
        assertThat(cluster.missing(keys)).hasSize(20).allMatch(key -> key.startsWith("second"));
        assertThat(write("third")).isGreaterThan(before + 20);
    }

    @Test
    void keepsAllKeysOfAMemberThatRunsWithAnOlderLog() throws Exception {
        startWithOlderLog(EtcdBinaries.V3_6);

        followAdvice("the log ends at index");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void keepsAllKeysWithAnOlderLogInOtherVersions(String version) throws Exception {
        startWithOlderLog(version);

        followAdvice("the log ends at index");
    }

    @Test
    void doesNotCallAMemberHealthyThatOnlyReadsWithAnOlderLog() throws Exception {
        startWithOlderLog(EtcdBinaries.V3_5);

        Program.Result status = Waits.await("an answer")
                .until(
                        () -> program().runScript("status"),
                        result -> result.output().contains(", leader, "));

        assertThat(status.output())
                .contains("blocker: writes hang", "next: recover")
                .doesNotContain("healthy");
        assertThat(status.status()).isEqualTo(1);
        followAdvice("the log ends at index");
    }

    @Tag("long")
    @Test
    void allDiagnosesAgreeOnAnOlderLog() throws Exception {
        startWithOlderLog(EtcdBinaries.V3_5);

        assertThat(new AllDiagnoses(home).agreeOn("all-damaged", "blocker"))
                .containsExactly("recover force-new-cluster");
    }

    /** etcd starts with it, and ignores as many requests as the log lacks. Since 3.6 it answers no read until then. */
    private void startWithOlderLog(String version) throws Exception {
        start(version);
        Path log = member("wal/0000000000000000-0000000000000000.wal");
        Path older = Files.copy(log, home.resolve("older"));
        for (int round = 0; round < 5; round++) {
            write("round" + round);
        }
        cluster.host("etcd1").services().stop("etcd");
        Files.copy(older, log, StandardCopyOption.REPLACE_EXISTING);
        cluster.host("etcd1").services().start("etcd");
    }

    @Test
    void salvagesDataWithTwoLearners() throws Exception {
        start(EtcdBinaries.V3_6);
        write("first");
        Path configuration = cluster.host("etcd1").root().resolve("etc/etcd/etcd.conf.yml");
        Files.writeString(configuration, "max-learners: 2\n", StandardOpenOption.APPEND);
        cluster.host("etcd1").services().restart("etcd");
        try (EtcdClient client = cluster.connect()) {
            assertThat(cluster.etcd().polling().until(() -> RunningCluster.isLed(client)))
                    .isTrue();
        }
        String add = "member add l%1$d --learner --peer-urls https://127.0.0.1:%1$d --yes;";
        assertThat(program()
                        .runScript(add.formatted(1) + add.formatted(2) + "member list")
                        .output())
                .contains("127.0.0.1:1", "127.0.0.1:2");

        Program.Result rescued = program().runScript("recover force-new-cluster --from etcd1 --yes");

        assertThat(rescued.status()).as("%s", rescued.error()).isZero();
        assertThat(cluster.missing(keys)).isEmpty();
    }

    @Test
    void salvagesADatabaseThatNoLogOrSnapshotReplaces() throws Exception {
        start(EtcdBinaries.V3_6);
        write("first");
        program().scriptSucceeds("recover force-new-cluster --from etcd1 --yes");
        write("second");
        zeroPagesWith("\u00ed\u00da\u000c\u00ed"); // both meta pages
        assertThat(program().scriptSucceeds("recover force-new-cluster --yes").errorText())
                .contains("is exact");
        assertThat(cluster.missing(keys)).isEmpty();

        write("third");
        zeroPagesWith("second-7");
        assertThat(program().scriptFails("recover force-new-cluster --yes").errorText())
                .contains("add --salvage");
        assertThat(program()
                        .scriptSucceeds("recover force-new-cluster --salvage --dry-run")
                        .text())
                .contains("may be missing", "without a checksum");
        assertThat(program()
                        .scriptSucceeds("recover force-new-cluster --salvage --omit-uncertain-prefix none --yes")
                        .errorText())
                .contains("is not exact", ".loss.txt");
        assertThat(cluster.missing(keys)).contains("second-7").hasSizeLessThan(15);

        String list = Shell.run(home, List.of("find", "clusters", "-name", "*.loss.txt"))
                .strip();
        Path saved = home.resolve(list.replace(".loss.txt", ""));
        assertThat(program().scriptFails("recover restore " + saved).errorText())
                .contains("this snapshot was salvaged", "may be missing");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_6})
    void letsRootInAgainAfterItsEntryIsLost(String version) throws Exception {
        start(version);
        write("first");
        program().scriptSucceeds("recover force-new-cluster --from etcd1 --yes");
        program().scriptSucceeds("user add root:lost; user grant-role root root");
        program().scriptSucceeds("defrag --yes"); // no earlier commit is left, from which the log would restore root
        try (EtcdClient client = cluster.connect()) {
            client.access().enable();
        }
        cluster.host("etcd1").services().stop("etcd");
        Shell.run(home, List.of("rm", "-r", "clusters/lab/snapshots"));
        replace("snap/db", "root\n\4root", "root\n\4soot");

        assertThat(program()
                        .scriptSucceeds("recover force-new-cluster --salvage --yes")
                        .errorText()
                        .lines()
                        .toList()
                        .getLast())
                .contains("nobody can log in", "recover auth");

        program().scriptFails("get first-7 --user root:lost");
        program().with("NEW", "new").scriptSucceeds("recover auth --yes --new-password-env NEW");
        assertThat(program().scriptSucceeds("get first-7 --user root:new").output())
                .contains("vvv");
    }

    @Tag("long")
    @Test
    void repairsAValueWithALogThatHasLostItsEnd() throws Exception {
        start(EtcdBinaries.V3_6);
        write("first");
        program().scriptSucceeds("put wanted right-value");
        write("second");
        program().scriptSucceeds("put large " + "x".repeat(1100));
        write("third");
        cluster.host("etcd1").services().stop("etcd");
        replace("snap/db", "right-value", "wrong-value");
        replace("wal/0000000000000000-0000000000000000.wal", "x".repeat(1100), "\0".repeat(1100));

        Path aside = Files.move(member("snap/db"), home.resolve("aside"));
        assertThat(program()
                        .scriptSucceeds("snapshot copy %s %s --dry-run".formatted(member(""), home.resolve("out.db")))
                        .errorText())
                .contains("later writes are lost: ");
        assertThat(program()
                        .scriptSucceeds("recover force-new-cluster --dry-run")
                        .text())
                .contains("later writes are lost: ");
        Files.move(aside, member("snap/db"));

        assertThat(program().runScript("recover").output()).contains("--salvage");
        program().scriptSucceeds("recover force-new-cluster --salvage --yes");

        assertThat(program().scriptSucceeds("get wanted").output()).contains("right-value");
        assertThat(cluster.missing(keys)).isEmpty();
    }

    private void replace(String file, String old, String damaged) throws IOException {
        Files.writeString(
                member(file),
                Files.readString(member(file), StandardCharsets.ISO_8859_1).replace(old, damaged),
                StandardCharsets.ISO_8859_1);
    }

    /** Also deletes the snapshots, to which the log could be applied. */
    private void zeroPagesWith(String bytes) throws Exception {
        cluster.host("etcd1").services().stop("etcd");
        Shell.run(home, List.of("rm", "-r", "clusters/lab/snapshots"));
        byte[] file = Files.readAllBytes(member("snap/db"));
        String text = new String(file, StandardCharsets.ISO_8859_1);
        for (int found = text.indexOf(bytes); found >= 0; found = text.indexOf(bytes, found + 1)) {
            Arrays.fill(file, found / 4096 * 4096, found / 4096 * 4096 + 4096, (byte) 0);
        }
        Files.write(member("snap/db"), file);
    }

    private void start(String version) {
        cluster = LocalCluster.of(home, 1).running(version);
        cluster.up();
        program().scriptSucceeds("cluster up lab --yes");
    }

    /** Returns the last revision. */
    private long write(String prefix) throws Exception {
        long revision = 0;
        try (var client = new IndependentClient(cluster.settings())) {
            for (int i = 0; i < 20; i++) {
                keys.add(prefix + "-" + i);
                revision = client.put(keys.getLast(), "v".repeat(300)).getRevision();
            }
        }
        return revision;
    }

    private Path member(String path) {
        return cluster.host("etcd1").root().resolve("var/lib/etcd/member").resolve(path);
    }

    private void damageLogAt(String key) throws IOException {
        try (var log = new RandomAccessFile(
                member("wal/0000000000000000-0000000000000000.wal").toFile(), "rw")) {
            byte[] start = new byte[1 << 20];
            log.readFully(start);
            log.seek(new String(start, StandardCharsets.ISO_8859_1).indexOf(key));
            log.write('#');
        }
    }

    /** Returns the notes of the repair. */
    private String followAdvice(String source) {
        String said = program().runScript("recover").output();
        assertThat(said).contains("no member has usable files", "do: recover force-new-cluster", source);

        Program.Result repaired = program().runScript("recover force-new-cluster --yes; recover");

        assertThat(repaired.output()).as("%s", repaired.error()).contains("lab: healthy");
        assertThat(cluster.missing(keys)).isEmpty();
        return repaired.errorText();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}

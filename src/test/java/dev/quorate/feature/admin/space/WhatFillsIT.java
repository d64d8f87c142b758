package dev.quorate.feature.admin.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.Catalogs;
import dev.quorate.Program;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.feature.data.kv.KvFeature;
import dev.quorate.kernel.output.filter.Columns;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code space}, {@code ls} and {@code get} say about the keys of a real etcd. */
class WhatFillsIT {

    private static EtcdCluster etcd;
    private static EtcdClient client;

    @TempDir
    private Path home;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).with("--unsafe-no-fsync").start();
        client = new GrpcClients().connect(etcd.longTimeoutSettings());
    }

    @AfterAll
    static void stop() {
        client.close();
        etcd.close();
    }

    @BeforeEach
    void empty() {
        program().run("del", "", "--prefix", "--yes");
        client.leases().list().ids().forEach(client.leases()::revoke);
        client.keys().compact(put("/app/limit", 1), true);
        program().run("defrag");
    }

    @ParameterizedTest
    @CsvSource({
        "/many/k%d, /many/",
        "/users/%d/name, /users/",
        "session-%d, session-",
        "/registry/events/e%d, /registry/events/"
    })
    void namesThePrefixOfManySmallKeys(String key, String prefix) {
        put("/registry/pods/a", 10);
        IntStream.range(0, 300).forEach(number -> put(key.formatted(number), 3));

        assertThat(firstGroup()).matches(Pattern.quote(prefix) + " +[\\d.]+ kB in 300 keys");
    }

    @Test
    void findsALargePrefixAfterManyOthers() {
        IntStream.range(0, 80).forEach(number -> put("/a" + number + "/k", 1));
        IntStream.range(0, 20).forEach(number -> put("/zone/" + number, 5_000));

        assertThat(firstGroup()).startsWith("/zone/ ");
    }

    @Test
    void namesThePrefixWhoseHistoryFillsTheDatabase() {
        IntStream.range(0, 8).forEach(number -> put("/config" + number + "/a", 9_000));
        IntStream.range(0, 400).forEach(number -> put("/beat/" + number % 10, 4_000));

        awaitSpace("old revisions and deleted keys use about [\\d.]+ MB, probably in /beat/");
    }

    @Test
    void findsOneBusyKeyBehindManySmallOnes() {
        IntStream.range(0, 150).forEach(number -> put("/app/" + number, 3));
        IntStream.range(0, 3).forEach(_ -> put("/probe", 1));
        IntStream.range(0, 20).forEach(_ -> put("/app/state", 100_000));

        awaitSpace("old revisions and deleted keys use about [\\d.]+ MB, probably in /app/state");
    }

    @Test
    void namesThePrefixWhoseDeletedKeysFillTheDatabase() {
        IntStream.range(0, 200).forEach(number -> put("/jobs/" + number, 8_000));
        program().run("del", "/jobs/", "--prefix", "--yes");

        awaitSpace("old revisions and deleted keys use about [\\d.]+ MB, probably in /jobs/");
    }

    @Test
    void saysWhenLeasesFillTheDatabase() {
        for (int number = 0; number < 1_800; number++) {
            long lease = client.leases().grant(600, 0).id();
            if (number < 20) {
                client.keys()
                        .put(PutRequest.of(Bytes.of("/locks/" + number), Bytes.EMPTY)
                                .withLease(lease));
            }
        }

        assertThat(program().run("space").output())
                .contains("leases use about 108 kB")
                .containsPattern("/locks/ .* in 20 keys, leased");
    }

    @Test
    void onlyATerminalGetsAnotherHeadingForWhatDefragFrees() {
        assertThat(program().atTerminal().run("space").output()).contains("FREED BY DEFRAG");
        program().atTerminal().succeeds("-c", "space | select free");
        assertThat(program().run("space", "-w", "csv").output()).containsIgnoringCase(",free,");
    }

    @Test
    void lsListsOneLevelAtATerminalAndAllKeysElsewhere() {
        put("/app/db/host", 8);
        put("/app/db/port", 8);

        assertThat(program().atTerminal().run("ls", "/app/").output().lines())
                .containsExactly("    40 B  /app/db/  (2 keys)", "    11 B  /app/limit");
        assertThat(program().atTerminal().run("ls").output().lines()).containsExactly("    51 B  /app/  (3 keys)");
        assertThat(program().run("ls", "/app/").output()).isEqualTo("/app/db/host\n\n/app/db/port\n\n/app/limit\n\n");
        assertThat(program().atTerminal().run("ls", "/app/", "--limit", "1").output())
                .startsWith("/app/db/host\n");
        assertThat(program()
                        .atTerminal()
                        .run("tree", "/app/", "--list", "--lines", "1")
                        .output())
                .contains("in 1 key not shown");
    }

    @Test
    void getPointsToThePrefixOnlyAtATerminalAndOnlyIfKeysLieBelow() {
        assertThat(program().atTerminal().run("get", "/app/").error())
                .containsExactly("key /app/ does not exist, but 1 key exists under it; run get /app/ --prefix");
        assertThat(program().atTerminal().run("get", "/app").error())
                .singleElement()
                .asString()
                .endsWith("get /app/ --prefix");
        assertThat(program().atTerminal().run("get", "/ap").error()).containsExactly("key /ap does not exist");
        assertThat(program().run("get", "/app/").error()).isEmpty();
    }

    @Test
    void statusLeavesKnownBugsToDoctor() {
        assertThat(program().atTerminal().run("status").output()).doesNotContain("known bug", "critical");
        assertThat(program().run("status", "-w", "json").output()).contains("critical");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "member list",
                "endpoint status",
                "endpoint health",
                "status",
                "alarm list",
                "lease list",
                "user list",
                "role list",
                "tree",
                "get /app/limit"
            })
    void tabKnowsTheColumnsOfCommonTables(String line) {
        String headings = program()
                .run((line + " -w csv").split(" "))
                .output()
                .lines()
                .findFirst()
                .orElseThrow();

        assertThat(Catalogs.proposals(home, etcd.settings(), KvFeature::new, line + " | select "))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(headings.split(",")).map(Columns::typed).toList());
    }

    /** etcd reports the size in use only after its next commit. */
    private void awaitSpace(String line) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(program().run("space").output()).containsPattern(line + "\n"));
    }

    private String firstGroup() {
        return program()
                .run("space")
                .output()
                .lines()
                .filter(line -> line.startsWith("  "))
                .findFirst()
                .orElseThrow()
                .strip();
    }

    private static long put(String key, int size) {
        return client.keys()
                .put(PutRequest.of(Bytes.of(key), Bytes.of("x".repeat(size))))
                .header()
                .revision();
    }

    private Program program() {
        return new Program(home)
                .withEndpoints(etcd.endpoints().getFirst().authority())
                .withTimeouts("20s", "60s");
    }
}

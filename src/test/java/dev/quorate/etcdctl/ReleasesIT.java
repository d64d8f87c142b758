package dev.quorate.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.Program.Running;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators do every day, on one cluster of each release of etcd that is in use. */
@ParameterizedClass
@ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
class ReleasesIT {

    private static final Polling POLLING = new Polling(Sleeper.real(), Duration.ofSeconds(30), Duration.ofMillis(50));

    private static EtcdCluster etcd;

    @TempDir
    private Path home;

    @Parameter
    private String version;

    @BeforeParameterizedClassInvocation
    static void start(String version) {
        etcd = EtcdCluster.of(version)
                .members(3)
                .mutualTls()
                .with("--strict-reconfig-check=false")
                .start();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        etcd.close();
    }

    @Test
    void showsTheStateOfTheCluster() {
        Result status = program().run("status");

        assertThat(status.output())
                .contains("quorum: 3 of 3 voting members are healthy", "database 0 % full (", " of 2.1 GB at etcd")
                .containsOnlyOnce("leader, " + version);
        assertThat(program().run("endpoint", "health").output())
                .contains("is healthy")
                .hasLineCount(3);
        assertThat(program().run("endpoint", "hashkv", "--cluster").output()).hasLineCount(3);
    }

    @Test
    void transactsAndKeepsKeysAsLongAsTheirLease() {
        String granted = program().run("lease", "grant", "100").output();
        String lease = granted.split(" ")[1];

        Result done = program()
                .runWith(
                        "version(\"txn/a\") = \"0\"\n\nput txn/a 1 --lease=" + lease + "\nput txn/b 2\n\nget txn/b\n\n",
                        "txn");

        assertThat(done.output()).isEqualTo("SUCCESS\n\nOK\n\nOK\n");
        assertThat(program().run("get", "txn/", "--prefix").output()).isEqualTo("txn/a\n1\ntxn/b\n2\n");
        assertThat(program().run("lease", "timetolive", lease, "--keys").output())
                .contains("granted with TTL(100s)", "txn/a");
        program().run("lease", "revoke", lease);
        assertThat(program().run("get", "txn/", "--prefix").output()).isEqualTo("txn/b\n2\n");
    }

    @Test
    void watches() throws Exception {
        Running watch = program().start("watch", "watched/", "--prefix");
        watch.await("the event").until(() -> {
            program().run("put", "watched/a", "1");
            return watch.written().startsWith("PUT\nwatched/a\n1\n");
        });

        watch.interrupt();

        assertThat(watch.result().status()).isEqualTo(5);
    }

    @Test
    void locksAndElects() throws Exception {
        Running first = program().start("lock", "held");
        await(first, "held/");
        Running second = program().start("lock", "held", "echo", "mine");
        Running leader = program().start("elect", "chair", "one");
        await(leader, "chair/");

        boolean early = second.done();
        first.interrupt();

        assertThat(early).isFalse();
        assertThat(second.result()).isEqualTo(new Result(0, "mine\n", List.of()));
        leader.interrupt();
        assertThat(leader.result().output()).endsWith("\none\n");
    }

    @Test
    void compactsAndDefragments() {
        program().run("put", "compacted", "1");
        program().run("put", "compacted", "2");
        String newest = program()
                .run("get", "compacted", "-w", "json")
                .output()
                .replaceFirst("(?s).*\"revision\":(\\d+).*", "$1");

        Result compacted = program().run("compaction", newest, "--physical");
        Result defragmented = program().run("defrag", "--cluster");

        assertThat(compacted.output()).isEqualTo("compacted revision " + newest + "\n");
        assertThat(defragmented.output()).hasLineCount(3).contains("Finished defragmenting etcd member[");
        assertThat(program().run("get", "compacted", "--rev=1").error().getFirst())
                .contains("required revision has been compacted (compacted up to " + newest + ")");
        assertThat(program().run("get", "compacted").output()).isEqualTo("compacted\n2\n");
    }

    @Test
    void addsPromotesAndRemovesAMember() throws Exception {
        EtcdServer fourth = etcd.joining("etcd4");

        Result added = program().run("member", "add", "etcd4", "--learner", "--peer-urls=" + fourth.peerUrl());
        fourth.start();

        assertThat(added.output()).startsWith("Member ");
        assertThat(POLLING.until(() ->
                        program().run("member", "promote", "etcd4").output().contains(" promoted in cluster ")))
                .isTrue();
        assertThat(POLLING.until(
                        () -> program().run("status").output().contains("quorum: 4 of 4 voting members are healthy")))
                .isTrue();
        assertThat(program().run("member", "remove", "etcd4", "--yes").output()).contains(" removed from cluster ");
        assertThat(program().run("member", "list").output()).hasLineCount(3);
    }

    @Test
    void mirrors() throws Exception {
        program().run("put", "mirrored/a", "1");
        try (EtcdCluster copy = EtcdCluster.of(version).start()) {
            Program there = new Program(home)
                    .with("ETCDCTL_ENDPOINTS", copy.endpoints().getFirst().text());
            Running mirror = program()
                    .start(
                            "make-mirror",
                            copy.server(0).authority(),
                            "--prefix",
                            "mirrored/",
                            "--dest-insecure-transport");

            mirror.await("the copy")
                    .until(() -> there.run("get", "mirrored/a").output().equals("mirrored/a\n1\n"));
            program().run("put", "mirrored/a", "2");
            mirror.await("the copy")
                    .until(() -> there.run("get", "mirrored/a").output().equals("mirrored/a\n2\n"));
            mirror.interrupt();
            assertThat(mirror.result().status()).isEqualTo(5);
        }
    }

    private static void await(Running run, String output) {
        run.await(output).untilAsserted(() -> assertThat(run.written()).contains(output));
    }

    private Program program() {
        return new Program(home).withLeadingOptions(etcd.etcdctlFlags());
    }
}

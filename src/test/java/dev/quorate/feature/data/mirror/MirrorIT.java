package dev.quorate.feature.data.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code make-mirror} between real clusters. */
class MirrorIT {

    private static final Polling POLLING = new Polling(Sleeper.real(), Duration.ofSeconds(30), Duration.ofMillis(50));

    @TempDir
    Path home;

    @AutoClose
    private EtcdCluster source;

    @AutoClose
    private EtcdCluster destination;

    /** The tests count revisions, so each has new clusters. */
    private void start(int sourceMembers, int destinationMembers) {
        source = EtcdCluster.of(EtcdBinaries.V3_5).members(sourceMembers).start();
        destination =
                EtcdCluster.of(EtcdBinaries.V3_5).members(destinationMembers).start();
    }

    @Test
    void copiesFollowsAndSaysWhereToGoOn() throws Exception {
        start(1, 1);
        put("app/one", "1");
        put("app/two", "2");
        put("else", "3");
        Result stopped;
        try (Running mirror = new Running("--prefix", "app/", "--dest-prefix", "copy/")) {
            mirror.await("copy/", "copy/one\n1\ncopy/two\n2\n");
            at(source).run("del", "app/one");
            put("app/three", "3");
            mirror.await("copy/", "copy/three\n3\ncopy/two\n2\n");
            stopped = mirror.stop();
        }

        assertThat(stopped.status()).isEqualTo(5);
        assertThat(stopped.output()).isEmpty();
        assertThat(stopped.error().getFirst()).isEqualTo("copied 2 keys as of revision 4; now mirroring new changes");
        assertThat(stopped.error().get(1)).isEqualTo("mirrored up to revision 6; to continue, add --rev 7");
        put("app/four", "4");
        at(destination).run("put", "copy/own", "kept");
        try (Running resumed = new Running("--prefix", "app/", "--dest-prefix", "copy/", "--rev", "7")) {
            resumed.await("copy/", "copy/four\n4\ncopy/own\nkept\ncopy/three\n3\ncopy/two\n2\n");
            resumed.stop();
        }
        assertThat(at(destination).run("get", "", "--prefix", "--keys-only").output())
                .doesNotContain("else");
    }

    @Test
    void appliesTheChangesOfARevisionTogetherButCopiesKubernetesObjectsSingly() throws Exception {
        start(1, 1);
        try (Running mirror = new Running()) {
            mirror.awaitCopy();
            Result transaction = txn("put a 1\nput b 2\ndel c\n");
            assertThat(transaction.output()).startsWith("SUCCESS");
            mirror.await("", "a\n1\nb\n2\n");
            mirror.stop();
        }

        String answer = at(destination).run("get", "", "--prefix", "-w", "json").output();

        assertThat(answer).containsOnlyOnce("\"revision\":2").contains("\"mod_revision\":2");
        assertThat(answer).doesNotContain("\"mod_revision\":3");

        put("/k/a", "k8s:enc:a");
        put("/k/b", "k8s:enc:b");
        try (Running mirror = new Running("--prefix", "/k/")) {
            mirror.awaitCopy();
            mirror.stop();
        }

        assertThat(at(destination).run("get", "/k/", "--prefix", "-w", "json").output())
                .contains("\"mod_revision\":3", "\"mod_revision\":4");
    }

    @Test
    void outlivesMembersOfBothClusters() throws Exception {
        start(3, 3);
        put("k0", "v");
        try (Running mirror = new Running()) {
            mirror.await("", "k0\nv\n");
            source.server(0).kill();
            destination.server(0).kill();
            for (int i = 1; i < 20; i++) {
                put("k" + i, "v");
            }
            destination.server(1).kill();
            put("k20", "v");
            mirror.awaitNote("the destination is not accepting writes");
            destination.server(0).start();
            mirror.run
                    .await("all keys")
                    .until(() -> at(destination)
                            .run("get", "", "--prefix", "--count-only")
                            .output()
                            .equals("21\n"));
            mirror.stop();
        }
    }

    @Test
    void copiesManyKeysInManyTransactions() throws Exception {
        start(1, 1);
        for (int i = 0; i < 20; i++) {
            StringBuilder puts = new StringBuilder();
            for (int j = 0; j < 100; j++) {
                puts.append("put key-%02d-%03d value\n".formatted(i, j));
            }
            txn(puts.toString());
        }

        try (Running mirror = new Running("--no-dest-prefix", "--prefix", "key-", "--max-txn-ops", "7")) {
            assertThat(mirror.awaitCopy()).startsWith("copied 2000 keys as of revision 21;");
            mirror.stop();
        }

        String there = at(destination).run("get", "", "--prefix", "--keys-only").output();
        assertThat(there).startsWith("00-000\n\n00-001\n").hasLineCount(4000);
    }

    @Test
    void refusesWhatCannotWork() throws Exception {
        start(3, 1);
        String self = source.server(1).authority();

        put("a", "1");
        put("a", "2");
        at(source).run("compact", "3");

        Result dead = mirror(List.of("127.0.0.1:1"));
        Result itself = mirror(List.of(self));
        Result compacted = mirror(List.of(endpoints(destination), "--rev", "2"));
        Result both = mirror(List.of(self, "--dest-prefix", "a", "--no-dest-prefix"));

        assertThat(dead.status()).isEqualTo(2);
        assertThat(dead.error().getFirst()).startsWith("Error: destination: cannot connect to 127.0.0.1:1: ");
        assertThat(itself.status()).isEqualTo(128);
        assertThat(itself.error().getFirst()).startsWith("Error: the source and the destination are the same cluster");
        assertThat(compacted.error().toString()).contains("required revision has been compacted");
        assertThat(both.status()).isEqualTo(128);
    }

    /** Again while there is an election: that a write is lost with a member is not what is tested. */
    private void put(String key, String value) throws InterruptedException {
        assertThat(POLLING.until(
                        () -> at(source).run("put", key, value).output().equals("OK\n")))
                .isTrue();
    }

    private Result txn(String requests) {
        return at(source).runWith("\n" + requests + "\n\n", "txn");
    }

    private Program at(EtcdCluster cluster) {
        return new Program(home).withTrailingOptions(List.of("--endpoints=" + endpoints(cluster)));
    }

    private Result mirror(List<String> words) {
        List<String> line = new ArrayList<>(List.of("make-mirror", "--endpoints=" + endpoints(source)));
        line.addAll(words);
        return new Program(home).run(line.toArray(String[]::new));
    }

    private static String endpoints(EtcdCluster cluster) {
        return cluster.servers().stream().map(server -> server.authority()).collect(Collectors.joining(","));
    }

    /** A mirror in the background. */
    private final class Running implements AutoCloseable {
        private final List<String> notes = Collections.synchronizedList(new ArrayList<>());
        private final Program.Running run;

        Running(String... flags) {
            List<String> line =
                    new ArrayList<>(List.of("make-mirror", "--endpoints=" + endpoints(source), endpoints(destination)));
            line.addAll(List.of(flags));
            run = new Program(home).noting(notes).start(line.toArray(String[]::new));
        }

        void await(String prefix, String content) {
            run.await("the copy")
                    .untilAsserted(() -> assertThat(at(destination)
                                    .run("get", prefix, "--prefix")
                                    .output())
                            .isEqualTo(content));
        }

        String awaitCopy() {
            return awaitNote("copied ");
        }

        String awaitNote(String start) {
            run.await(start)
                    .untilAsserted(() -> assertThat(List.copyOf(notes)).anyMatch(note -> note.startsWith(start)));
            return notes.getFirst();
        }

        Result stop() {
            run.interrupt();
            Waits.await("the mirror exits").atMost(Duration.ofSeconds(10)).until(run::done);
            return run.task().resultNow();
        }

        @Override
        public void close() {
            if (!run.done()) {
                stop();
            }
        }
    }
}

package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --at} of the commands for keys, with and without a continuous backup. */
class KeysAtATimeIT {

    private static EtcdCluster etcd;

    @TempDir
    private Path home;

    @TempDir
    private Path place;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_6).start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @Test
    void aContinuousBackupIsExactAndReachesPastACompaction() throws Exception {
        String at;
        long revision;
        try (var agent = new RunningBackupAgent(home, new LocalStorage(place), etcd.etcdctlFlags())) {
            other("put", "/followed/a", "right");
            revision = other("put", "/followed/b", "deleted later");
            agent.awaitRevision(revision);
            Instant time = Instant.now();
            at = "--at=" + time;
            agent.await("a later time", end -> end.position().complete().isAfter(time));
            other("put", "/followed/a", "wrong");
            agent.awaitRevision(other("del", "/followed/b"));
        }
        String[] changes = {"- /followed/a = right", "+ /followed/a = wrong", "- /followed/b = 'deleted later'"};

        Result fromHistory = program(home).run("kv", "diff", at, "/followed/");
        program(home).run("compaction", "--keep", "1", "--yes");
        Result fromBackup = program(home).run("kv", "diff", at, "/followed/");

        assertThat(fromHistory.output().lines()).containsExactly(changes);
        assertThat(fromHistory.error()).singleElement().asString().startsWith("revision " + revision + ", as of ");
        assertThat(fromBackup.output().lines()).containsExactly(changes);
        assertThat(program(home)
                        .run("snapshot", "ls", place.toString(), "/followed/", at)
                        .output())
                .contains("/followed/b");
        assertThat(program(home)
                        .run("snapshot", "ls", place.toString(), "/followed/")
                        .output())
                .doesNotContain("/followed/b");
        assertThat(program(home)
                        .run("snapshot", "get", place.toString(), "/followed/a", at)
                        .output())
                .isEqualTo("/followed/a\nright\n");
        program(home).succeeds("snapshot", "put-back", place.toString(), "/followed/b", at, "--yes");
        assertThat(values("/followed/")).isEqualTo("wrong\ndeleted later\n");
        assertThat(program(home)
                        .run("kv", "revert", "/followed/", "--prefix", at, "--yes")
                        .output())
                .isEqualTo("1 key changed\n");
        assertThat(values("/followed/")).isEqualTo("right\ndeleted later\n");
        try (Stream<Path> left = Files.walk(home)) {
            assertThat(left.map(Path::toString)).noneMatch(file -> file.endsWith(".db"));
        }
    }

    @Test
    void withoutABackupItGoesByTheRevisionsSeenAndRefusesIfTheyDoNotDecide() {
        String tooEarly = "--at=" + Instant.now();
        long first = revision(program(home).run("put", "/seen/a", "1", "-w", "json"));
        String exact = "--at=" + Instant.now();
        long second = revision(program(home).run("put", "/seen/a", "2", "-w", "json"));
        other("put", "/seen/b", "before");
        String doubtful = "--at=" + Instant.now();
        other("del", "/seen/b");

        Result between = program(home).run("kv", "diff", exact, doubtful, "/seen/a");
        Result undecided = program(home).run("kv", "revert", "/seen/", "--prefix", doubtful, "--yes");
        Result unknown = program(home).run("kv", "revert", "/seen/a", tooEarly, "--yes");

        assertThat(between.output().lines()).containsExactly("- /seen/a = 1", "+ /seen/a = 2");
        assertThat(between.error().getFirst()).endsWith(": revision " + first + " (exact)");
        assertThat(between.error().getLast()).endsWith(": revision " + second + " (exact for these keys)");
        assertThat(undecided.status()).isNotZero();
        assertThat(undecided.errorText())
                .contains(
                        "revision %d: put /seen/b".formatted(second + 1),
                        "revision %d: del /seen/b".formatted(second + 2),
                        "--rev");
        assertThat(unknown.status()).isNotZero();
        assertThat(unknown.error().getFirst())
                .contains(
                        "cannot determine the revision",
                        "the earliest revision that this machine has seen is " + first);
        program(home).succeeds("kv", "revert", "/seen/a", exact, "--yes");
        assertThat(values("/seen/")).isEqualTo("1\n");

        program(home).run("compaction", "--keep", "1", "--yes");

        assertThat(program(home)
                        .run("kv", "revert", "/seen/a", doubtful, "--yes")
                        .error())
                .anyMatch(line -> line.contains("etcd no longer has revision " + second));
    }

    @Test
    void aSnapshotShowsTimesBeforeItsOwnAndADirectoryTheLastSnapshotBeforeTheTime() {
        long first = revision(program(home).run("put", "/saved/a", "1", "-w", "json"));
        Instant time = Instant.now();
        program(home).run("put", "/saved/a", "2");
        Waits.await("the next second").until(() -> Instant.now().getEpochSecond() > time.getEpochSecond());
        String file = place.resolve("one.db").toString();
        program(home).run("snapshot", "save", file);
        program(home).run("put", "/saved/a", "3");

        Result inDirectory = program(home).run("snapshot", "get", place.toString(), "/saved/a", "--at=now");

        assertThat(program(home)
                        .run("snapshot", "get", file, "/saved/a", "--at=" + time)
                        .output())
                .isEqualTo("/saved/a\n1\n");
        assertThat(program(home)
                        .run("snapshot", "get", file, "/saved/a", "--rev=" + first)
                        .output())
                .isEqualTo("/saved/a\n1\n");
        assertThat(program(home)
                        .run("snapshot", "get", file, "/saved/a", "--rev=" + (first + 2))
                        .error()
                        .getFirst())
                .endsWith("does not contain revision " + (first + 2));
        assertThat(inDirectory.output()).isEqualTo("/saved/a\n2\n");
        assertThat(inDirectory.error().getFirst())
                .startsWith(file + " was saved at ")
                .endsWith("It does not contain later changes");
        assertThat(program(home)
                        .run("snapshot", "ls", place.toString(), "--at=1h ago")
                        .error()
                        .getFirst())
                .contains("has no snapshot from before");
    }

    private String values(String prefix) {
        return program(home)
                .run("get", prefix, "--prefix", "--print-value-only")
                .output();
    }

    /** A write of another operator, whose time this one does not learn. */
    private long other(String... words) {
        return revision(program(home.resolve("other"))
                .withTrailingOptions(List.of("-w", "json"))
                .run(words));
    }

    private static long revision(Result json) {
        return Long.parseLong(json.output().replaceAll("(?s).*?\"revision\":(\\d+).*", "$1"));
    }

    private static Program program(Path home) {
        return RunningBackupAgent.program(home).withTrailingOptions(etcd.etcdctlFlags());
    }
}

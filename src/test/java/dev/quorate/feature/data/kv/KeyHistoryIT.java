package dev.quorate.feature.data.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.kernel.output.RawText;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kv ...} and the way back from what was typed, on a real member. */
class KeyHistoryIT {

    private static EtcdCluster etcd;

    @TempDir
    private Path home;

    @BeforeAll
    static void start() {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    @Test
    void undoesTheLastWriteAndTakesThatBackToo() {
        program(home).run("put", "/undo/a", "1");
        program(home).run("put", "/undo/b", "2");
        program(home).run("del", "/undo/", "--prefix");

        Result undone = program(home).run("kv", "revert", "--last", "--yes");

        assertThat(undone.error()).containsExactly("+ /undo/a = 1", "+ /undo/b = 2");
        assertThat(undone.output()).isEqualTo("2 keys changed\n");
        assertThat(values("/undo/")).isEqualTo("1\n2\n");
        assertThat(program(home).run("kv", "revert", "--last", "--yes").output())
                .isEqualTo("2 keys changed\n");
        assertThat(values("/undo/")).isEmpty();
    }

    @Test
    void undoesATransactionWithDeletionsThatOverlap() {
        program(home).run("put", "/txn/a", "1");
        program(home).run("put", "/txn/b/c", "2");
        program(home).run("put", "/txn/b/d", "3");
        program(home)
                .run(
                        "txn",
                        "--then=put /txn/a changed",
                        "--then=del /txn/b/ --prefix",
                        "--then=del /txn/b/c /txn/c --range",
                        "--then=del /none",
                        "--yes");

        Result undone = program(home).run("kv", "revert", "--last", "--yes");

        assertThat(undone.output()).isEqualTo("3 keys changed\n");
        assertThat(values("/txn/")).isEqualTo("1\n2\n3\n");
    }

    @Test
    void leavesAloneWhatSomebodyElseChangedSince() {
        for (int each = 100; each < 350; each++) {
            program(home).run("put", "/shared/" + each, "mine");
        }
        program(home).run("del", "/shared/", "--prefix");
        other().succeeds("put", "/shared/123", "theirs");

        Result undone = program(home).run("kv", "revert", "--last", "--yes");

        assertThat(undone.output()).isEqualTo("249 keys changed\n");
        assertThat(undone.status()).isEqualTo(1);
        assertThat(undone.error().toString())
                .contains("... and 240 more keys")
                .contains("these keys were skipped because another client changed them in the meantime: /shared/123");
        assertThat(values("/shared/").lines().distinct()).containsExactly("mine", "theirs");
    }

    @Test
    void goesBackToARevisionWithKeysAndValuesThatAreNoText() {
        String key = RawText.of(new byte[] {'/', 'b', 'y', 't', 'e', 's', '/', (byte) 0xff, 0});
        String value = RawText.of(new byte[] {0, 1, (byte) 0xfe});
        long revision = revisionOf(program(home).run("put", key, value, "-w", "json"));
        program(home).run("put", key, "text");
        program(home).run("put", "/bytes/new", "later");
        String rev = "--rev=" + revision;

        Result dry = program(home).run("kv", "revert", "/bytes/", "--prefix", rev, "--dry-run");
        Result unasked = program(home).run("kv", "revert", "/bytes/", "--prefix", rev);
        Result diff = program(home).run("kv", "diff", rev, "/bytes/");
        Result done = program(home).run("kv", "revert", "/bytes/", "--prefix", rev, "--yes");

        assertThat(dry.error()).last().isEqualTo("1 key would be written, 1 deleted");
        assertThat(unasked.status()).isEqualTo(3);
        assertThat(diff.output()).hasLineCount(3).startsWith("+ /bytes/new = later\n");
        assertThat(done.output()).isEqualTo("2 keys changed\n");
        assertThat(program(home).run("kv", "diff", rev, "/bytes/").output()).isEmpty();
    }

    @Test
    void comparesTwoRevisionsThatFollowOneFlag() {
        String first = Long.toString(revisionOf(program(home).run("put", "/pair/a", "1", "-w", "json")));
        String second = Long.toString(revisionOf(program(home).run("put", "/pair/a", "2", "-w", "json")));
        program(home).run("put", "/pair/a", "3");

        assertThat(program(home)
                        .run("kv", "diff", "--rev", first, second, "/pair/")
                        .output())
                .isEqualTo("- /pair/a = 1\n+ /pair/a = 2\n");
        assertThat(program(home)
                        .run("kv", "diff", "--rev", first, "/other/", "/pair/")
                        .error()
                        .getFirst())
                .contains("/other/ is not a revision");
    }

    @Test
    void doesNotReportDeletedKeysAsUnchangedIfThePrefixFlagIsMissing() {
        long revision = revisionOf(program(home).run("put", "/begins/a", "1", "-w", "json"));
        program(home).run("del", "/begins/a");

        Result refused = program(home).run("kv", "revert", "/begins/", "--rev=" + revision, "--yes");

        assertThat(refused.error().getLast()).contains("add --prefix");
        assertThat(values("/begins/")).isEmpty();
    }

    @Test
    void bringsAKeyBackAfterItsLeaseHasEndedOnlyOnRequest() {
        String lease = program(home).run("lease", "grant", "600").output().split(" ")[1];
        program(home).run("put", "/leased", "v", "--lease=" + lease);
        other().succeeds("lease", "revoke", lease);
        program(home).run("put", "/leased", "w");
        program(home).run("kv", "revert", "--last", "--yes");
        long revision = revisionOf(program(home).run("put", "/leased", "x", "-w", "json"));
        String living = program(home).run("lease", "grant", "600").output().split(" ")[1];
        program(home).run("put", "/leased", "v", "--lease=" + living);
        program(home).run("put", "/leased", "w");
        program(home).run("kv", "revert", "--last", "--yes");

        assertThat(program(home).run("get", "/leased", "-w", "json").output()).contains("\"lease\":");
        other().succeeds("lease", "revoke", living);
        Result back = program(home).run("kv", "revert", "/leased", "--rev=" + (revision + 1), "--yes");

        assertThat(back.errorText()).contains("skipping keys whose leases no longer exist: /leased", "--permanent");
        assertThat(values("/leased")).isEmpty();

        program(home).succeeds("kv", "revert", "/leased", "--rev=" + (revision + 1), "--permanent", "--yes");

        assertThat(program(home).run("get", "/leased", "-w", "json").output())
                .contains("\"kvs\"")
                .doesNotContain("\"lease\":");
    }

    @Test
    void neitherAnUndoNorAFileMakesALeasedKeyPermanent() throws Exception {
        String lease = program(home).run("lease", "grant", "600").output().split(" ")[1];
        program(home).succeeds("put", "/ended/lock", "held", "--lease=" + lease);
        program(home).succeeds("put", "/ended/plain", "kept");
        for (String format : List.of("json", "jsonl")) {
            Files.writeString(
                    home.resolve("get." + format),
                    program(home)
                            .succeeds("get", "/ended/", "--prefix", "-w", format)
                            .output());
        }
        program(home).succeeds("kv", "export", "/ended/", home + "/keys.yaml");
        program(home).succeeds("kv", "export", "/ended/", home + "/keys.json");
        program(home).succeeds("snapshot", "save", home + "/keys.db");
        program(home).succeeds("del", "/ended/", "--prefix", "--yes");
        program(home).succeeds("kv", "import", home + "/keys.yaml", "--yes");

        assertThat(program(home)
                        .succeeds("lease", "timetolive", lease, "--keys")
                        .output())
                .contains("/ended/lock");

        program(home).succeeds("del", "/ended/", "--prefix", "--yes");
        other().succeeds("lease", "revoke", lease);
        for (String command : List.of(
                "kv revert --last",
                "kv import DIR/keys.yaml",
                "kv import DIR/keys.json",
                "kv import DIR/get.json",
                "kv import DIR/get.jsonl",
                "snapshot put-back DIR/keys.db /ended/ --prefix")) {
            program(home).succeeds((command.replace("DIR", home.toString()) + " --yes").split(" "));

            assertThat(values("/ended/")).as(command).isEqualTo("kept\n");
            program(home).succeeds("del", "/ended/plain");
        }
    }

    @Test
    void saysWhereTheHistoryBeginsAndWhatCannotBeUndoneAnyMore() {
        program(home).run("put", "/old", "1");
        program(home).run("put", "/old", "2");
        long revision = revisionOf(program(home).run("put", "/old", "3", "-w", "json"));
        other().succeeds("compaction", Long.toString(revision));

        Result history = program(home).run("kv", "history", "/old");
        Result undo = program(home).run("kv", "revert", "--last", "--yes");
        program(home).run("del", "/old");

        assertThat(history.output()).isEqualTo(revision + ", put, 3, , 3\n");
        assertThat(history.error())
                .containsExactly(
                        "the history begins at revision " + revision + "; earlier revisions have been compacted");
        assertThat(undo.error().toString()).contains("compacted up to " + revision);
        assertThat(program(home).run("kv", "history", "/old").output()).endsWith((revision + 1) + ", delete, , , \n");
        assertThat(program(home)
                        .run("kv", "history", "/old", "--limit=1")
                        .error()
                        .getFirst())
                .isEqualTo("showing the newest 1 of 2 versions; increase --limit to see more");
    }

    @Test
    void putsKeysOfASnapshotBackAndLeavesOthers() {
        program(home).run("put", "/kept/a", "1");
        program(home).run("put", "/kept/b", "2");
        String file = home.resolve("before.db").toString();
        String later = home.resolve("after.db").toString();
        program(home).run("snapshot", "save", file);
        program(home).run("put", "/kept/a", "changed");
        program(home).run("del", "/kept/b");
        program(home).run("put", "/kept/new", "3");
        program(home).run("snapshot", "save", later);

        Result diff = program(home).run("snapshot", "diff", file, "--prefix=/kept/");
        Result between = program(home).run("snapshot", "diff", file, later, "--prefix=/kept/");
        Result back = program(home).run("snapshot", "put-back", file, "/kept/", "--prefix", "--yes");

        assertThat(diff.output())
                .isEqualTo("- /kept/a = 1\n+ /kept/a = changed\n- /kept/b = 2\n+ /kept/new = 3\n")
                .isEqualTo(between.output());
        assertThat(diff.errorText()).contains("- is " + file + " (revision ", "+ is the cluster now (revision ");
        assertThat(between.errorText()).contains("+ is " + later);
        assertThat(back.output()).isEqualTo("2 keys changed\n");
        assertThat(values("/kept/")).isEqualTo("1\n2\n3\n");
        assertThat(program(home)
                        .run("snapshot", "put-back", file, "/none", "--yes")
                        .status())
                .isEqualTo(7);
    }

    @Test
    void keepsSnapshotsByNameAndPrunesOldOnes() {
        Program program = new Program(home);
        program.run("connect", etcd.endpoints().getFirst().text(), "--save=prod");
        program.run("snapshot", "save");
        String name = program.run("snapshot", "list").output().split(",")[0];

        assertThat(name).matches("\\d{8}T\\d{6}Z\\.db");
        assertThat(program.run("snapshot", "verify", name).status()).isZero();
        assertThat(program.run("snapshot", "list", "-w", "json").output())
                .contains("\"cluster\":\"prod\"", "\"member\":\"etcd1\"", "\"revision\":");
        assertThat(program.run("snapshot", "prune", "--yes").errorText())
                .startsWith("nothing to delete in ")
                .contains("(keeping the newest 10)");

        Path elsewhere = home.resolve("day.db");
        program.succeeds("snapshot", "save", elsewhere.toString());
        assertThat(program.run("snapshot", "list").output()).contains(name, elsewhere.toString());
    }

    @Test
    void refusesLinesThatDoNotSayWhereTo() {
        assertThat(program(home).run("kv", "revert", "/a").status()).isEqualTo(128);
        assertThat(program(home).run("kv", "revert", "--last", "/a").status()).isEqualTo(128);
        assertThat(program(home).run("kv", "diff", "/a").status()).isEqualTo(128);
        assertThat(program(home).run("kv", "diff", "--rev=0", "/a").status()).isEqualTo(128);
        assertThat(program(home).run("kv", "revert", "--last").error().getFirst())
                .contains("there is no record of a write to this cluster from this machine");
    }

    @Test
    void undoesAMassDeletionAfterACompaction() throws IOException {
        try (EtcdCluster own = EtcdCluster.of(EtcdBinaries.V3_7).start()) {
            Program program = new Program(home)
                    .with("ETCDCTL_ENDPOINTS", own.endpoints().getFirst().text());
            program.run(
                    "-c",
                    IntStream.range(0, 99)
                                    .mapToObj(each -> "put $'/m/\\xff " + each + "' $'a\\n\\x00'\n")
                                    .collect(Collectors.joining())
                            + "put /m/empty ''");
            String before = program.run("get", "/m/", "--prefix", "--hex").output();

            String note = new Program(home)
                    .atTerminal()
                    .run(
                            "del",
                            "/m/",
                            "--prefix",
                            "--endpoints=" + own.endpoints().getFirst().text())
                    .error()
                    .getLast();
            Path file = Path.of(note.substring(note.lastIndexOf(' ') + 1));
            assertThat(program.run("compaction", "102").status()).isZero();

            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PrivateFiles.PERMISSIONS);
            assertThat(program.run("kv", "revert", "--last", "--yes").output()).isEqualTo("100 keys changed\n");
            assertThat(program.run("del", "/m/", "--prefix").error()).isEmpty();
            assertThat(program(home)
                            .run("kv", "revert", "--undo-file=" + file)
                            .error()
                            .getFirst())
                    .contains("the undo file is from cluster");
            Path cut = Files.write(
                    home.resolve("cut"), Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 1));
            assertThat(program.run("kv", "revert", "--undo-file=" + cut, "--yes")
                            .status())
                    .isEqualTo(3);
            assertThat(program.run("kv", "revert", "--undo-file=" + file, "--yes")
                            .output())
                    .isEqualTo("100 keys changed\n");
            assertThat(program.run("get", "/m/", "--prefix", "--hex").output()).isEqualTo(before);
        }
    }

    @Test
    void offersTheWayBackOnceAtATerminal() {
        Result typed = new Program(home)
                .atTerminal()
                .with("ETCDCTL_ENDPOINTS", etcd.endpoints().getFirst().text())
                .run(
                        "-c",
                        "put /offer/new 1; put /offer/a 1; put /offer/a 2; put /offer/a 3; del /offer/none; del /offer/a; del /offer/new");

        assertThat(typed.error())
                .containsExactly(
                        "replaced the previous value; to undo this, run kv revert --last; to see the old value,"
                                + " run kv history /offer/a",
                        "deleted 1 key; to undo this, run kv revert --last");
        assertThat(program(home)
                        .run("-c", "put /offer/a 1; put /offer/a 2; del /offer/a")
                        .error())
                .isEmpty();
    }

    @Test
    void storesAFileOnlyIfItsPathIsTypedWithoutQuotes() throws IOException {
        String file = Files.writeString(home.resolve("value"), "content").toString();

        program(home)
                .run(
                        "-c",
                        "put /file/1 @%1$s; put /file/2 '@%1$s'; let v = '@%1$s'; put /file/3 $v; put /file/4 @ann"
                                .formatted(file));
        Result fromAShell = program(home).run("put", "/file/5", "@" + file);
        program(home).run("put", "/file/6", "--from-file", file);
        Result missing = program(home).run("-c", "put /file/7 @./no-such-file");

        assertThat(values("/file/").lines())
                .containsExactly("content", "@" + file, "@" + file, "@ann", "@" + file, "content");
        assertThat(fromAShell.error().getFirst()).endsWith("--from-file " + file);
        assertThat(missing.status()).isEqualTo(6);
    }

    private String values(String prefix) {
        return program(home)
                .run("get", prefix, "--prefix", "--print-value-only")
                .output();
    }

    private static long revisionOf(Result json) {
        return Long.parseLong(json.output().replaceAll("(?s).*\"revision\":(\\d+).*", "$1"));
    }

    /** A line of another operator. */
    private Program other() {
        return program(home.resolve("other"));
    }

    private static Program program(Path home) {
        return new Program(home).withTrailingOptions(etcd.etcdctlFlags());
    }
}

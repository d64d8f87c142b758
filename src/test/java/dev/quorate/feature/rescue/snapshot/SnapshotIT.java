package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.Program.Result;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code snapshot …} on real members: what is saved, what etcd's own programs say of it, and clusters made from it. */
class SnapshotIT {

    @TempDir
    Path directory;

    private EtcdCluster etcd;

    @AfterEach
    void stop() {
        etcd.close();
    }

    @ParameterizedTest
    @CsvSource({EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void savesShowsAndRestoresOnEachVersion(String version) throws Exception {
        etcd = EtcdCluster.of(version).start();
        etcd.awaitVersions();
        connected().succeeds("put", "some/key", "a value");
        connected().succeeds("put", "some/other", "b");
        connected().succeeds("put", "some/passing", "c");
        connected().succeeds("del", "some/passing");
        assertThat(connected().run("kv", "history", "some/passing").output())
                .isEqualTo("4, put, 1, , c\n5, delete, , , \n");
        Path file = directory.resolve("backup.db");
        String server = version.compareTo("3.6") < 0 ? "" : "Server version " + version.substring(0, 3) + ".0\n";

        Result saved = connected().run("snapshot", "save", file.toString());

        assertThat(saved.error()).isEmpty();
        assertThat(saved.output()).isEqualTo("Snapshot saved at " + file + "\n" + server);
        for (String format : List.of("simple", "json", "fields", "table")) {
            Result status = connected().run("snapshot", "status", file.toString(), "-w", format);
            String theirs = etcdutl(version, "snapshot", "status", file.toString(), "-w", format);
            assertThat(borderless(status.output())).isEqualTo(borderless(theirs));
        }
        assertThat(connected().run("snapshot", "verify", file.toString()).output())
                .startsWith(file + " is intact: revision 5, 2 keys, ");
        assertThat(connected().run("snapshot", "ls", file.toString(), "some/").output())
                .isEqualTo("some/key\nsome/other\n");
        assertThat(connected().run("snapshot", "inspect", file.toString()).output())
                .contains("member etcd1: ", "authentication: off", "keys in some/: 2, ");
        for (String release : List.of(EtcdBinaries.V3_5, EtcdBinaries.V3_6)) {
            String counted = etcdutl(release, "snapshot", "status", file.toString(), "-w", "json");
            assertThat(connected()
                            .run(
                                    "snapshot",
                                    "status",
                                    file.toString(),
                                    "-w",
                                    "json",
                                    "--compat=" + release.substring(0, 3))
                            .output())
                    .isEqualTo(counted);
        }
        String keys = connected().run("get", "", "--prefix").output();
        assertThat(connected()
                        .run("snapshot", "get", file.toString(), "", "--prefix")
                        .output())
                .isEqualTo(keys);
        etcd.close();
        etcd = EtcdCluster.of(version).before(cluster -> restore(cluster, file)).start();
        assertThat(connected().run("get", "", "--prefix").output())
                .isEqualTo(keys)
                .contains("a value");
    }

    @Tag("core")
    @Test
    void restoresThreeMembersThatFormANewClusterWithRevisionsThatNeverGoBack() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(3).start();
        connected().run("put", "some/key", "a value");
        Path file = directory.resolve("backup.db");
        Result saved = connected().run("snapshot", "save", file.toString());
        assertThat(saved.error())
                .singleElement()
                .asString()
                .matches("saving a snapshot from etcd\\d \\(http://127.0.0.\\d:\\d+\\), a follower");
        etcd.close();

        etcd = EtcdCluster.of(EtcdBinaries.V3_5)
                .members(3)
                .before(cluster -> restore(cluster, file, "--bump-revision=1000", "--mark-compacted"))
                .start();

        assertThat(connected().run("get", "some/key", "-w", "json").output())
                .contains("\"revision\":1002")
                .contains("\"count\":1");
        assertThat(connected().run("get", "some/key", "--rev=1001").error().toString())
                .contains("has been compacted");
    }

    @Test
    void savesWhileMembersAreDeadAndEndsWhenTheLastDies() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).members(3).start();
        connected().run("put", "some/key", "a value");
        Path file = directory.resolve("backup.db");
        etcd.server(0).kill();
        etcd.server(1).freeze();

        Result saved = connected().run("snapshot", "save", file.toString());

        assertThat(saved.output()).isEqualTo("Snapshot saved at " + file + "\n");
        assertThat(saved.error()).anyMatch(line -> line.startsWith("skipping " + endpoint(0)));
        assertThat(saved.error()).anyMatch(line -> line.startsWith("skipping " + endpoint(1)));
        byte[] first = Files.readAllBytes(file);
        etcd.server(2).kill();
        Result again = connected().run("snapshot", "save", file.toString(), "--dial-timeout=1s");
        assertThat(again.status()).isEqualTo(2);
        assertThat(again.output()).isEmpty();
        assertThat(file).hasBinaryContent(first);
        assertThat(files()).containsExactly("backup.db");
    }

    @Test
    void leavesNothingWhenItIsInterrupted() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        etcd.server(0).freeze();
        Path file = directory.resolve("backup.db");
        Program.Running save =
                connected().start("snapshot", "save", file.toString(), "--dial-timeout=30s", "--keepalive-timeout=30s");
        Path part = directory.resolve("backup.db.part");
        save.await("the snapshot has begun").until(() -> Files.exists(part));

        save.interrupt();
        Result result = save.task().get(10, TimeUnit.SECONDS);

        assertThat(result.status()).isEqualTo(5);
        assertThat(result.output()).isEmpty();
        assertThat(files()).isEmpty();
    }

    @Test
    void refusesToRestoreOverDataAndFromADamagedFile() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        assertThat(connected().run("put", "some/key", "a value").error()).isEmpty();
        String file = directory.resolve("backup.db").toString();
        assertThat(connected().run("snapshot", "save", file).error()).isEmpty();
        Path data = Files.createDirectories(directory.resolve("data"));
        Path kept = Files.writeString(data.resolve("kept"), "content");
        byte[] bytes = Files.readAllBytes(Path.of(file));
        bytes[bytes.length / 2] ^= 1;
        String damaged = Files.write(directory.resolve("damaged.db"), bytes).toString();
        String fresh = directory.resolve("fresh").toString();

        Result over = connected().run("snapshot", "restore", file, "--data-dir", data.toString());
        Result broken = connected().run("snapshot", "restore", damaged, "--data-dir", fresh);
        Result wrong = connected().run("snapshot", "restore", file, "--data-dir", fresh, "--name", "nobody");
        Result half = connected().run("snapshot", "restore", file, "--data-dir", fresh, "--bump-revision", "5");
        Result dry = connected().run("snapshot", "restore", file, "--data-dir", fresh, "--dry-run");

        assertThat(over.status()).isEqualTo(1);
        assertThat(over.error().getFirst())
                .isEqualTo("Error: data-dir \"" + data + "\" not empty or could not be read");
        assertThat(kept).hasContent("content");
        assertThat(broken.error().getFirst())
                .startsWith("Error: " + damaged + " was damaged or changed after it was saved");
        assertThat(wrong.status()).isEqualTo(1);
        assertThat(wrong.error().getFirst())
                .startsWith("Error: etcdutl 3.5.30: couldn't find local name \"nobody\" in the initial cluster");
        assertThat(half.status()).isEqualTo(128);
        assertThat(dry.status()).isZero();
        assertThat(dry.error().getFirst())
                .startsWith("would create the data directory ")
                .contains("revision 2, ");
        assertThat(Path.of(fresh)).doesNotExist();
    }

    @Test
    void defragmentsADataDirectoryOnlyWhileItsMemberIsStopped() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        connected().run("put", "some/key", "a value");
        String data = etcd.server(0).dataDirectory().toString();

        Result running = program().run("defrag", "--data-dir", data);
        etcd.server(0).kill();
        Result stopped = program().run("defrag", "--data-dir", data);
        etcd.server(0).start();
        etcd.server(0).awaitHealthy();

        assertThat(running.status()).isEqualTo(1);
        assertThat(running.errorText()).contains("a running etcd or another program is using it");
        assertThat(stopped.errorText()).startsWith("finished defragmenting directory " + data);
        assertThat(connected().run("get", "some/key").output()).contains("a value");
    }

    /** The owner is put back together with the mode, and only root could test it. */
    @Test
    void aDatabaseStaysAccessibleIfTheToolStopsAfterReplacingIt() throws Exception {
        etcd = EtcdCluster.of(EtcdBinaries.V3_5).start();
        etcd.server(0).kill();
        Path data = etcd.server(0).dataDirectory();
        Path database = data.resolve("member/snap/db");
        Files.setPosixFilePermissions(database, PosixFilePermissions.fromString("rw-rw----"));
        Path tool = Files.createDirectory(directory.resolve("tools")).resolve("etcdutl");
        Files.writeString(
                tool, """
                #!/bin/sh
                '%s' "$@" && [ "$1" != defrag ]
                """.formatted(EtcdBinaries.etcd(EtcdBinaries.V3_5).resolveSibling("etcdutl")));
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));

        Result failed = new Program(directory.resolve("home"))
                .with("PATH", tool.getParent().toString())
                .run("defrag", "--data-dir", data.toString());

        assertThat(failed.status()).as(failed.errorText()).isEqualTo(1);
        assertThat(failed.errorText()).startsWith("Error: etcdutl");
        assertThat(Files.getPosixFilePermissions(database)).isEqualTo(PosixFilePermissions.fromString("rw-rw----"));
    }

    private void restore(EtcdCluster cluster, Path file, String... more) {
        String members = cluster.servers().stream()
                .map(server -> server.name() + "=" + server.peerUrl())
                .collect(Collectors.joining(","));
        for (EtcdServer server : cluster.servers()) {
            List<String> words = new ArrayList<>(List.of("snapshot", "restore", file.toString()));
            words.addAll(List.of("--data-dir", server.dataDirectory().toString(), "--name", server.name()));
            words.addAll(List.of("--initial-cluster", members, "--initial-advertise-peer-urls", server.peerUrl()));
            words.addAll(List.of(more));
            Result restored = program().run(words.toArray(String[]::new));
            assertThat(restored.error())
                    .singleElement()
                    .asString()
                    .startsWith("created the data directory " + server.dataDirectory() + " on this machine");
            assertThat(restored.status()).isZero();
        }
    }

    private Program connected() {
        return program().withTrailingOptions(etcd.etcdctlFlags());
    }

    /** It waits for a busy member longer than usual. */
    private Program program() {
        return new Program(directory.resolve("home")).withTimeouts("20s", "20s");
    }

    /** That of {@code version}, or of the first release that has one. */
    private static String etcdutl(String version, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        String release = version.equals(EtcdBinaries.V3_4) ? EtcdBinaries.V3_5 : version;
        command.add(EtcdBinaries.etcdutl(release).toString());
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return output;
    }

    /** Builds of etcdctl differ in the lines they draw around tables. */
    private static String borderless(String text) {
        return text.replaceAll("[-+|─│┌┬┐├┼┤└┴┘]", "");
    }

    private String endpoint(int index) {
        return etcd.endpoints().get(index).text();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.equals("home") && !name.equals("backup.db.json"))
                    .sorted()
                    .toList();
        }
    }
}

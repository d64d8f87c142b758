package dev.quorate.change.recovery.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.backup.snapshot.RemoteSnapshot;
import dev.quorate.backup.snapshot.RestoreInput;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.BoltWriter;
import dev.quorate.format.changes.AmendedSnapshot;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotSample;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PausedInputTest {

    private static final String[] PATRONI = {"/a/b/initialize=7", "/a/b/config={\"ttl\":30}", "/a/b/failover={}"};
    private static final Bytes CONFIG = Bytes.of("/a/b/config");
    private static final Bytes FAILOVER = Bytes.of("/a/b/failover");

    private final Host host = new LocalHost("etcd1", new Supervisor(Map.of(), Sleeper.real()));

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pausesDataThatOnlyAHostHas(boolean databaseCopy) throws Exception {
        Path file = snapshot(PATRONI);
        byte[] saved = Files.readAllBytes(file);
        byte[] original = databaseCopy ? Arrays.copyOf(saved, saved.length - 32) : saved;
        Files.write(file, original);

        Path provided = onHost(file).provide(host, directory.resolve("free.db"));

        PausedInput resumed = onHost(file);
        assertThat(VerifiedSnapshot.of(provided).revision()).isEqualTo(3).isEqualTo(resumed.newestRevision());
        assertThat(resumed.isDatabaseCopy()).isFalse();
        assertThat(resumed.sample().keys())
                .isEqualTo(SnapshotSample.of(new SnapshotFile(provided)).keys())
                .containsEntry(FAILOVER, Optional.empty())
                .containsEntry(
                        CONFIG, Optional.of(new KeyValue(CONFIG, Bytes.of("{\"ttl\":30,\"pause\":true}"), 2, 3, 2, 0)));
        assertThat(file).hasBinaryContent(original);
    }

    @Test
    void leavesOtherDataOnItsHost() throws Exception {
        Path file = snapshot("/a/b/config={}", "/a/b/failover={}");
        PausedInput input = onHost(file);

        assertThat(input.provide(host, directory.resolve("free.db"))).isEqualTo(file);
        assertThat(input.files().downloaded()).isEmpty();
    }

    @Test
    void givesDamagedDataNoNewChecksum() throws Exception {
        Path file = snapshot(PATRONI);
        Files.writeString(
                file,
                Files.readString(file, StandardCharsets.ISO_8859_1).replace("\"ttl\":30", "\"ttl\":31"),
                StandardCharsets.ISO_8859_1);

        for (PausedInput input : List.of(onHost(file), paused(new RestoreInput.Local(file)))) {
            assertThatThrownBy(() -> input.provide(host, directory.resolve("free.db")))
                    .hasMessageContaining("does not match the checksum");
        }
    }

    @Test
    void deletesTheFailoverKeyOfAClusterThatWasPaused() throws Exception {
        Path file = snapshot("/a/b/initialize=7", "/a/b/config={ \"pause\": true }", "/a/b/failover={}");

        assertThat(contents(file).pause())
                .extracting(change -> change.keyValue().key())
                .containsExactly(FAILOVER);
        assertThat(paused(new RestoreInput.Local(file)).sample().count()).hasValue(2);
    }

    @Test
    void recognizesAClusterThatLacksItsKeyInitialize() throws Exception {
        Path file = snapshot("/a/b/leader=pg1", "/a/b/config={\"loop_wait\":10}", "/c/leader=x", "/c/config={}");

        assertThat(contents(file).pause())
                .extracting(change -> change.keyValue().key())
                .containsExactly(CONFIG);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a/b/config=[1]", "/a/b/config={} x", "/a/b/config=", "/a/b/status={}"})
    void saysThatItCannotPauseAClusterWithoutSettings(String key) throws Exception {
        ApplicationData data = contents(snapshot("/a/b/initialize=7", "/a/b/leader=pg1", key));

        assertThat(data.pause()).isEmpty();
        assertThat(data.aboutPatroniBefore(true))
                .singleElement()
                .asString()
                .startsWith("Quorate does not pause Patroni (/a/b/), because its key config");
    }

    @Test
    void quotesNamesInItsCommands() throws Exception {
        ApplicationData data = contents(snapshot("/a/b;\u001b/initialize=7", "/a/b;\u001b/config={}"));

        assertThat(String.join("\n", data.aboutPatroniAfter(true, "")))
                .contains("patronictl resume $'b;")
                .doesNotContain("\u001b");
    }

    @ParameterizedTest
    @CsvSource({"/db/eu/15/, /db/eu/16/, 15", "/shop/1/, /shop/0/, shop --group 1", "/service/1/, /service/0/, 1"})
    void tellsAGroupOfCitusFromAScopeThatIsANumber(String prefix, String sibling, String arguments) throws Exception {
        ApplicationData data = contents(snapshot(
                prefix + "initialize=7", prefix + "config={}", sibling + "initialize=8", sibling + "config={}"));

        assertThat(String.join("\n", data.aboutPatroniAfter(true, ""))).contains("'" + arguments + "'");
    }

    @Test
    void deletesTheLeaderKeyOnlyOfAStandbyCluster() throws Exception {
        Path file = snapshot(
                "/a/b/initialize=7",
                "/a/b/leader=pg1",
                "/a/b/config={\"pause\":true,\"standby_cluster\":{\"port\":5432}}",
                "/a/c/initialize=7",
                "/a/c/leader=pg1",
                "/a/c/config={\"pause\":true,\"standby_cluster\":{\"host\":\"\"}}");

        assertThat(contents(file).pause())
                .extracting(change -> change.keyValue().key())
                .containsExactly(Bytes.of("/a/b/leader"));
    }

    @Test
    void continuesWithTheCopyInWhichAnEarlierReleaseHasLeftTheStandbyLeader() throws Exception {
        Path file =
                snapshot("/a/b/initialize=7", "/a/b/leader=pg1", "/a/b/config={\"standby_cluster\":{\"port\":5432}}");
        Path copy = Files.createDirectory(directory.resolve("restore-paused")).resolve("paused-token.db");
        try (BoltDatabase database = new SnapshotFile(file).open()) {
            AmendedSnapshot.write(database, contents(file).pause().subList(0, 1), copy);
        }

        assertThat(paused(new RestoreInput.Local(file)).sample().count()).hasValue(3);
    }

    @Test
    void printsTheCorrectionOfAnOldSystemIdAlsoWhenTheRecoveryIsContinued() throws Exception {
        ApplicationData data = contents(snapshot("/a/b/initialize=7000000001", "/a/b/config={}"));
        PresentState present = present("7000000002", 9, "{}");
        saved().save(data, present);

        assertThat(new SystemIdAdvice(data.patroni(), present::systemId)
                        .before()
                        .toString())
                .contains("now 7000000002, restored 7000000001");
        assertThat(steps(data, PresentState.UNKNOWN))
                .contains("quorate put /a/b/initialize 7000000002 --cluster lab\n");
    }

    @Test
    void asksToCheckTheSystemIdUnlessItIsKnownToBeRight() throws Exception {
        ApplicationData data = contents(snapshot("/a/b/initialize=7000000001", "/a/b/config={}"));

        assertThat(steps(data, present("7000000001", 2, "{}"))).doesNotContain("initialize");
        assertThat(List.of(
                        PresentState.UNKNOWN,
                        present("7000000001", 2, "{\"pause\":true}"),
                        present("7000000000", 1, "{}"),
                        present("not a number", 9, "{}")))
                .allSatisfy(present ->
                        assertThat(steps(data, present)).contains("identifier 7000000001", "put /a/b/initialize ID"));
        assertThat(ClientWarnings.forLocalRestore(data)).anyMatch(line -> line.endsWith("put /a/b/initialize ID"));
    }

    private String steps(ApplicationData data, PresentState before) {
        return String.join("\n", data.aboutPatroniAfter(true, saved(), before, " --cluster lab"));
    }

    private SavedSettings saved() {
        return new SavedSettings(new ClusterDirectory(directory), "token");
    }

    private static PresentState present(String id, long revision, String config) {
        Bytes key = Bytes.of("/a/b/initialize");
        Map<Bytes, KeyValue> keys = Map.of(
                key, new KeyValue(key, Bytes.of(id), 1, revision, 1, 0),
                CONFIG, new KeyValue(CONFIG, Bytes.of(config), 2, 9, 1, 0));
        return new PresentState(Optional.empty(), Optional.of(keys), true, Optional.empty());
    }

    private static ApplicationData contents(Path file) {
        return ApplicationData.of(new SnapshotFile(file));
    }

    private PausedInput onHost(Path file) throws Exception {
        return paused(RemoteSnapshot.onHost(host, file, Files.size(file)));
    }

    private PausedInput paused(RestoreInput source) {
        return new PausedInput(source, new PauseFiles(new ClusterDirectory(directory), "token", ApplicationData::of));
    }

    /** @param keys each as {@code NAME=VALUE}; all are created at revision 2 */
    private Path snapshot(String... keys) throws Exception {
        Path empty = directory.resolve("empty.db");
        try (var writer = new BoltWriter(PrivateFiles.open(empty))) {
            writer.bucket(Bytes.of("key").toArray()).end();
            writer.finish();
        }
        List<WatchEvent> puts = new ArrayList<>();
        for (String key : keys) {
            String[] parts = key.split("=", 2);
            var created = new KeyValue(Bytes.of(parts[0]), Bytes.of(parts[1]), 2, 2, 1, 0);
            puts.add(new WatchEvent(WatchEvent.Type.PUT, created, Optional.empty()));
        }
        Path file = directory.resolve("snapshot.db");
        try (BoltDatabase database = BoltDatabase.open(empty)) {
            AmendedSnapshot.write(database, puts, file);
        }
        return file;
    }
}

package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Credentials;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotStatus;
import dev.quorate.format.snapshot.TrailingDigest;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.Shell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots of a random history on each release, compared with etcdutl, restored, and damaged. */
class RealSnapshotsIT {

    private final Random random = new Random(14);
    private final GrpcClients clients = new GrpcClients();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void hashesAsEtcdutlRestoresAndRefusesEveryDamagedCopy(String version) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(version).start();
                EtcdClient client = connect(etcd)) {
            assertHashes(save(client), 0);
            long deletion = change(client.keys());
            assertHashes(save(client), 0, deletion / 2);
            client.keys().compact(deletion, true);
            assertHashes(save(client), 0);
            long last = change(client.keys());
            client.keys().delete(new DeleteRequest(KeyRange.all(), false));
            change(client.keys());
            SnapshotFile file = save(client);
            assertHashes(file, 0, deletion, deletion + 5, last, last + 1);
            assertThatThrownBy(() -> file.historyHash(deletion - 1)).hasMessageContaining("does not contain revision");
            assertThatThrownBy(() -> file.historyHash(10_000)).hasMessageContaining("does not contain revision");

            client.access().addUser("root", "secret");
            client.access().addRole("root");
            client.access().grantRole("root", "root");
            client.access().enable();
            try (EtcdClient root =
                    clients.connect(etcd.settings().withCredentials(new Credentials("root", "secret")))) {
                assertDrillPasses(save(root));
            }
            assertDamageIsRefused(Files.readAllBytes(file.path()));
        }
    }

    /** Such a restore leaves an entry without a key in the history, which no compaction removes. */
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_5, EtcdBinaries.V3_7})
    void readsTheSnapshotsOfAClusterWhoseRevisionWasRaised(String version) throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(version).start()) {
            try (EtcdClient client = connect(etcd)) {
                change(client.keys());
                etcd.restoreRaised(save(client).path(), 5_000_000_000L);
            }
            try (EtcdClient client = connect(etcd)) {
                assertHashes(save(client), 0);
                assertDrillPasses(save(client));
                client.keys().compact(change(client.keys()) - 3, true);
                SnapshotFile file = save(client);

                SnapshotStatus status = file.inspect().status();
                assertHashes(file, 0);
                assertDrillPasses(file);

                assertThat(Shell.run(
                                directory,
                                List.of(
                                        EtcdBinaries.etcdutl(version).toString(),
                                        "snapshot",
                                        "status",
                                        "saved.db",
                                        "-w",
                                        "json")))
                        .contains("\"totalKey\":"
                                + (version.equals(EtcdBinaries.V3_5) ? status.entries() : status.countedKeys()) + ",");
            }
        }
    }

    private EtcdClient connect(EtcdCluster etcd) {
        return clients.connect(
                etcd.settings().withTimeouts(new Timeouts(Duration.ofSeconds(20), Duration.ofSeconds(20))));
    }

    /** Returns the revision of the last change, which is a deletion. */
    private long change(Keys keys) {
        for (int count = 0; count < 40; count++) {
            Bytes key = Bytes.of("key" + random.nextInt(25));
            if (random.nextInt(5) == 0) {
                keys.delete(new DeleteRequest(KeyRange.prefix(key), false));
            } else {
                keys.put(PutRequest.of(key, Bytes.of("v".repeat(random.nextInt(3000)))));
            }
        }
        keys.put(PutRequest.of(Bytes.of("last"), Bytes.EMPTY));
        return keys.delete(new DeleteRequest(KeyRange.single(Bytes.of("last")), false))
                .header()
                .revision();
    }

    private SnapshotFile save(EtcdClient client) throws IOException {
        Path file = directory.resolve("saved.db");
        try (PartFile part = PartFile.beside(file)) {
            client.maintenance().snapshot(client.endpoints().getFirst(), part);
            part.finish(new SnapshotReplacement(new StateDirectory(file.resolveSibling("home"))), _ -> {});
        }
        return new SnapshotFile(file);
    }

    /** etcdutl gets a copy, because it writes to the file. */
    private void assertHashes(SnapshotFile file, long... revisions) throws IOException {
        for (long revision : revisions) {
            OutputFormat format = List.of(OutputFormat.SIMPLE, OutputFormat.JSON, OutputFormat.FIELDS)
                    .get(random.nextInt(3));
            Files.copy(file.path(), directory.resolve("copy.db"), StandardCopyOption.REPLACE_EXISTING);
            String expected = Shell.run(
                    directory,
                    List.of(
                            EtcdBinaries.etcdutl(EtcdBinaries.V3_7).toString(),
                            "hashkv",
                            "copy.db",
                            "--rev=" + revision,
                            "-w",
                            format.name().toLowerCase(Locale.ROOT)));
            var output = new ByteArrayOutputStream();
            new ViewWriter(output, Surface.PIPE).write(new HistoryHashView(file.historyHash(revision)), format);
            assertThat(output.toString(StandardCharsets.UTF_8)).isEqualTo(expected);
        }
    }

    private void assertDrillPasses(SnapshotFile file) throws InterruptedException {
        Host here = new LocalHost("this machine", new Supervisor(Map.of(), Sleeper.real()));
        var restoring = new SnapshotRestorer(here, new dev.quorate.cluster.binary.EtcdBinaries(here, System.getenv()));

        RestoreDrillView drill = new RestoreDrill(restoring, clients, new StateDirectory(directory), Clock.systemUTC())
                .run(file, _ -> {});

        assertThat(drill.restored()).isEqualTo(drill.file());
        assertThat(drill.restored().keys()).isPositive();
        assertThat(directory.resolve("tmp")).isEmptyDirectory();
    }

    /** 250 copies for each of the four releases. Some are cut to a length that a complete snapshot could have. */
    private void assertDamageIsRefused(byte[] whole) throws IOException {
        Path file = directory.resolve("damaged.db");
        for (int round = 0; round < 250; round++) {
            int position = random.nextInt(whole.length - TrailingDigest.LENGTH);
            Files.write(
                    file,
                    switch (round % 5) {
                        case 0 -> Arrays.copyOf(whole, position);
                        case 1 -> Arrays.copyOf(whole, position / 512 * 512 + TrailingDigest.LENGTH);
                        case 2 -> flipped(whole, position % 80);
                        case 3 -> flipped(whole, whole.length - 1 - position % 64);
                        default -> flipped(whole, position);
                    });
            assertThatThrownBy(() -> VerifiedSnapshot.of(file))
                    .isInstanceOf(OperatorException.class)
                    .hasMessageStartingWith(file + " ");
        }
    }

    private byte[] flipped(byte[] whole, int position) {
        byte[] copy = whole.clone();
        copy[position] ^= (byte) (1 << random.nextInt(8));
        return copy;
    }
}

package dev.quorate.feature.rescue.snapshot.copies;

import static dev.quorate.feature.rescue.snapshot.copies.JournalWriter.done;
import static dev.quorate.feature.rescue.snapshot.copies.RestoredEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.rescue.snapshot.copies.RecordedFiles.Commit;
import dev.quorate.feature.rescue.snapshot.copies.RecordedFiles.Contents;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.EtcdServer;
import dev.quorate.testing.etcd.IndependentClient;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.options.GetOption;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The files of a killed member whose log no longer reaches the start, with its database after each of the last commits. It has about
 * 3,000 keys, and the log has a fifth of them, as in the database on which {@link PageDamage#possible} was measured.
 */
final class RecordedHistory implements AutoCloseable {
    private static final int KEPT_COMMITS = 17;

    final String version;
    final Variant variant;

    /** Oldest first. */
    private final List<Commit> commits = new ArrayList<>();

    private final JournalWriter writer;

    private final AccessWriter access;
    private final boolean allBuckets;
    private EtcdCluster etcd;
    private RecordedFiles files;

    enum Variant {
        /** The last commits include a compaction, and some requests were refused for lack of space. */
        COMPACTING,
        /** Some requests were refused for lack of a permission. */
        AUTHENTICATED,
        /** The log begins with a restore, which raises the revision where etcd can. */
        RESTORED
    }

    /** @param allBuckets whether it has few keys instead, but many leases, users and roles, which its last commits change too */
    RecordedHistory(String version, Variant variant, long seed, Path directory, boolean allBuckets) throws Exception {
        this.allBuckets = allBuckets;
        this.access = new AccessWriter(seed);
        this.version = version;
        this.variant = variant;
        this.writer = new JournalWriter(seed);

        etcd = start(EtcdCluster.of(version));
        try {
            writeEarlier(directory.resolve("earlier.db"));
            writeLogged();
            etcd.server(0).kill();
            files = RecordedFiles.keep(
                    etcd.server(0).dataDirectory(), directory.resolve("recorded"), commits, writer.retries());
            assertThat(RecordedFiles.endOf(files.directory())
                            .file()
                            .getFileName()
                            .toString()
                            .startsWith("0000000000000000-"))
                    .isEqualTo(variant == Variant.RESTORED);
        } catch (Exception | AssertionError e) {
            etcd.close();
            throw e;
        }
    }

    /** With a batch limit of 1, each write is committed before it is acknowledged. */
    static EtcdCluster start(EtcdCluster.Builder cluster) {
        EtcdCluster started = cluster.with(
                        "--snapshot-count=100", "--backend-batch-limit=1", "--unsafe-no-fsync", "--bcrypt-cost=4")
                .start();
        started.awaitVersions();
        return started;
    }

    private void writeEarlier(Path snapshot) throws Exception {
        try (Client client = IndependentClient.connect(etcd.longTimeoutSettings())) {
            writer.use(client);
            writer.fill(allBuckets ? 60 : 700);
            if (allBuckets) {
                access.fill(client.getAuthClient());
                for (int each = 0; each < 50; each++) {
                    writer.changeLeases(true);
                }
            }
            writer.writeAny(150);
            writer.compact(50);
            for (int megabytes = 0; variant != Variant.RESTORED && megabytes < 64; megabytes++) {
                writer.failWith(1_000_000);
            }
            if (variant == Variant.AUTHENTICATED) {
                enableAuthentication(client);
            }
        }
        if (variant == Variant.RESTORED) {
            RestoredEtcd.save(version, etcd, snapshot);
            etcd.close();
            etcd = start(RestoredEtcd.of(version, snapshot, RestoredEtcd.raising(version)));
        }
    }

    private static void enableAuthentication(Client client) throws Exception {
        var auth = client.getAuthClient();
        for (String name : List.of("root", "reader")) {
            done(auth.userAdd(bytes(name), bytes("secret")));
            done(auth.roleAdd(bytes(name)));
            done(auth.userGrantRole(bytes(name), bytes(name)));
        }
        done(auth.roleGrantPermission(bytes("reader"), bytes("/"), bytes("0"), Permission.Type.READ));
        done(auth.authEnable());
    }

    private void writeLogged() throws Exception {
        boolean login = variant == Variant.AUTHENTICATED;
        try (Client client = connect(etcd.server(0), login ? "root" : "");
                Client reader = connect(etcd.server(0), login ? "reader" : "")) {
            writer.use(client);
            for (int round = 0; round < (allBuckets ? 1 : 6); round++) {
                writer.writeAny(180);
                refuseAndRetry(reader);
                writer.writeAny(10);
                writer.writeLarge();
                if (round == 2) {
                    writer.compact(40);
                }
            }
            for (int commit = 0; commit < (allBuckets ? 48 : KEPT_COMMITS); commit++) {
                if (allBuckets) {
                    changeOneBucket(commit, client);
                } else {
                    writeOneCommit(commit);
                }
                commits.add(Commit.of(etcd.server(0).dataDirectory(), contentsOf(client, writer.leases())));
            }
        }
        Map<String, JournalWriter.Written> served = new TreeMap<>();
        commits.getLast()
                .contents()
                .keys()
                .forEach((name, key) -> served.put(
                        name,
                        new JournalWriter.Written(key.getValue().toString(), key.getModRevision(), key.getLease())));
        assertThat(served.equals(writer.journal()))
                .as("etcd has what the journal has")
                .isTrue();
    }

    private void writeOneCommit(int commit) throws Exception {
        if (commit == 6 && variant == Variant.COMPACTING) {
            writer.compact(20);
        } else if (commit == KEPT_COMMITS - 1) {
            writer.writeLarge();
        } else {
            writer.writeAny(1);
        }
    }

    /** With few free pages, and several changes of one bucket in a row, a page often gets a later version of its own content. */
    private void changeOneBucket(int commit, Client client) throws Exception {
        if (commit % 12 == 0) {
            done(client.getMaintenanceClient()
                    .defragmentMember("http://" + etcd.server(0).authority()));
        } else if (commit < 12) {
            access.changeUser(client.getAuthClient());
        } else if (commit < 24) {
            access.changeRole(client.getAuthClient());
        } else if (commit < 36) {
            writer.changeLeases(commit % 3 == 1);
        } else if (commit % 3 == 0) {
            writer.compact(0);
        } else if (commit % 3 == 1) {
            writer.deleteAny();
        } else {
            writer.fill(1); // without a put since the compaction, the stated loss has no end and proves little
        }
    }

    private void refuseAndRetry(Client reader) throws Exception {
        switch (variant) {
            case AUTHENTICATED -> writer.retryAfter(key -> writer.refuse(reader, key, 0));
            case COMPACTING ->
                writer.retryAfter(key -> {
                    alarm("ACTIVATE");
                    writer.refuse(reader, key, 0);
                    alarm("DEACTIVATE");
                });
            case RESTORED -> writer.retryAfterMissingLease();
        }
    }

    /** jetcd cannot raise one. */
    private void alarm(String action) throws Exception {
        var request = HttpRequest.newBuilder(
                        URI.create("http://" + etcd.server(0).authority() + "/v3/maintenance/alarm"))
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"action\":\"%s\",\"memberID\":1,\"alarm\":\"NOSPACE\"}".formatted(action)));
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            assertThat(http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    /** @param user empty for no login */
    static Client connect(EtcdServer server, String user) {
        var client =
                Client.builder().endpoints("http://" + server.authority()).maxInboundMessageSize(Integer.MAX_VALUE);
        return (user.isEmpty() ? client : client.user(bytes(user)).password(bytes("secret"))).build();
    }

    static Contents contentsOf(Client client, List<Long> leases) throws Exception {
        GetResponse all = done(client.getKVClient()
                .get(bytes("\0"), GetOption.builder().withRange(bytes("\0")).build()));
        return new Contents(
                all.getKvs().stream()
                        .collect(Collectors.toMap(key -> key.getKey().toString(), key -> key)),
                List.copyOf(leases),
                all.getHeader().getRevision(),
                AccessWriter.served(client.getAuthClient()));
    }

    RecordedFiles files() {
        return files;
    }

    /** Gives the member its files again, with {@code database} in place of its own, and returns its data directory. */
    Path withDatabase(Optional<byte[]> database) throws IOException {
        return files.copyTo(etcd.server(0).dataDirectory(), database);
    }

    /** Starts the member twice, as a supervisor would. Each time it ends, serves or hangs. */
    void crashLoop() throws IOException {
        EtcdServer server = etcd.server(0);
        for (int start = 0; start < 2; start++) {
            Files.deleteIfExists(server.log());
            server.startWith("--log-level=info");
            Instant hanging = Instant.now().plusSeconds(3);
            Waits.await("etcd to end or to serve")
                    .until(() -> ProcessHandle.of(server.pid()).isEmpty()
                            || Files.readString(server.log(), StandardCharsets.ISO_8859_1)
                                    .contains("ready to serve client requests")
                            || Instant.now().isAfter(hanging));
            server.kill();
        }
    }

    @Override
    public void close() {
        etcd.close();
    }
}

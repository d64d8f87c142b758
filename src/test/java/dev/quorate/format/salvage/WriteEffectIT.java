package dev.quorate.format.salvage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.LogEntries;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends random requests to etcd, applies its log with {@link WriteEffect}, and compares every entry with etcd's database. */
class WriteEffectIT {

    private static final List<String> VERSIONS =
            List.of(EtcdBinaries.V3_5, EtcdBinaries.V3_6, EtcdBinaries.V3_7, EtcdBinaries.V3_4);
    private static final int REQUESTS = 600;

    @TempDir
    private Path directory;

    private SplittableRandom random;

    static List<Long> seeds() {
        return SeedList.chosen("1");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void makesTheEntriesThatEtcdMakes(long seed) throws Exception {
        random = new SplittableRandom(seed);
        try (EtcdCluster etcd = EtcdCluster.of(VERSIONS.get((int) (seed % VERSIONS.size())))
                .with("--backend-batch-limit=1", "--unsafe-no-fsync")
                .start()) {
            send(etcd.server(0).authority());
            etcd.server(0).kill();
            Path member = etcd.server(0).dataDirectory().resolve("member");

            try (var database = FileChannel.open(DataDirectories.databaseIn(member));
                    var values = FileChannel.open(
                            Files.createFile(directory.resolve("values")),
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE)) {
                var file = new ScannedFile(database);
                List<String> stored = RevisionTree.below(
                                BucketDirectory.allIn(file, 1).getFirst(), file)
                        .changes()
                        .map(WriteEffectIT::text)
                        .toList();

                assertThat(stored).hasSizeGreaterThan(REQUESTS / 4);
                assertThat(applied(member, values)).containsExactlyElementsOf(stored);
            }
        }
    }

    /** The log is complete, so a lease that it has not granted does not exist. */
    private static List<String> applied(Path member, FileChannel values) throws Exception {
        Path wal = member.resolve("wal");
        LogEntries entries =
                DataDirectories.local().examineCopy(member, wal).orElseThrow().entries();
        var log = new WriteLog(values, entries);
        DataDirectories.local().requests(wal, entries, log::add);
        log.flush();
        var state = new KeyState(_ -> true);
        List<String> made = new ArrayList<>();
        long revision = 2;
        for (WriteLog.IndexedWrite each : log.writes()) {
            var effect = new WriteEffect(each.write(), state, revision, null);
            if (!effect.changes().isEmpty()) {
                effect.changes().forEach(state::apply);
                effect.changes().forEach(change -> made.add(text(change)));
                revision++;
            }
            state.noteLease(each.write());
        }
        return made;
    }

    private static String text(FoundChange change) {
        return "%d.%d %s=%x, created %d, version %d, lease %d"
                .formatted(
                        change.revision(),
                        change.sub(),
                        change.key().text(),
                        change.fingerprint(),
                        change.created(),
                        change.version(),
                        change.lease());
    }

    private void send(String authority) throws Exception {
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (int count = 0; count <= REQUESTS; count++) {
                // The last one commits the others, and its response comes after theirs.
                String[] request = (count < REQUESTS ? request(count) : "maintenance/defragment {}").split(" ", 2);
                http.send(
                        HttpRequest.newBuilder(URI.create("http://" + authority + "/v3/" + request[0]))
                                .timeout(Duration.ofMinutes(1))
                                .POST(HttpRequest.BodyPublishers.ofString(request[1].replace('\'', '"')))
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
            }
        }
    }

    private String request(int count) {
        return switch (random.nextInt(12)) {
            case 0 -> "lease/grant {'ID':%d,'TTL':9000}".formatted(random.nextInt(1, 4));
            case 1 ->
                random.nextBoolean()
                        ? "kv/deleterange {%s}".formatted(range())
                        : "lease/revoke {'ID':%d}".formatted(random.nextInt(1, 4));
            case 2, 3 -> "kv/put " + put(true);
            default -> "kv/txn " + transaction(2, random.nextInt(4) > 0, count);
        };
    }

    /** @param deletes etcd panics if a put keeps the value of a key that its transaction has deleted */
    private String transaction(int depth, boolean deletes, int count) {
        Supplier<String> operation = () -> switch (random.nextInt(depth > 0 ? 6 : 4)) {
            case 0 -> "{'%s':{%s}}".formatted(deletes ? "request_delete_range" : "request_range", range());
            case 1, 2, 3 -> "{'request_put':%s}".formatted(put(!deletes));
            default -> "{'request_txn':%s}".formatted(transaction(depth - 1, deletes, count));
        };
        return "{'compare':[%s],'success':[%s],'failure':[%s]}"
                .formatted(some(2, () -> comparison(count)), some(3, operation), some(3, operation));
    }

    private String comparison(int count) {
        String target = switch (random.nextInt(5)) {
            case 0 -> "'VERSION','version':" + random.nextInt(3);
            case 1 -> "'CREATE','create_revision':" + random.nextInt(2) * random.nextInt(count / 2 + 1);
            case 2 -> "'MOD','mod_revision':" + random.nextInt(2) * random.nextInt(count / 2 + 1);
            case 3 -> "'LEASE','lease':" + random.nextInt(3);
            default -> "'VALUE','value':'%s'".formatted(value());
        };
        return "{%s,'result':%d,'target':%s}".formatted(range(), random.nextInt(4), target);
    }

    private String put(boolean mayKeep) {
        int kind = random.nextInt(mayKeep ? 10 : 8);
        return "{'key':'%s',%s%s}"
                .formatted(
                        key(),
                        kind == 8 ? "'ignore_value':true" : "'value':'%s'".formatted(value()),
                        kind == 9 ? ",'ignore_lease':true" : ",'lease':" + (kind == 0 ? random.nextInt(1, 4) : 0));
    }

    /** One key, all from a key on, or those between two keys in any order. */
    private String range() {
        return "'key':'%s','range_end':'%s'"
                .formatted(key(), List.of("", "", "AA==", key()).get(random.nextInt(4)));
    }

    private String some(int most, Supplier<String> one) {
        return Stream.generate(one).limit(random.nextInt(most + 1)).collect(Collectors.joining(","));
    }

    private String key() {
        return encoded(Character.toString('a' + random.nextInt(26)));
    }

    private String value() {
        return encoded("v".repeat(random.nextInt(4)));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}

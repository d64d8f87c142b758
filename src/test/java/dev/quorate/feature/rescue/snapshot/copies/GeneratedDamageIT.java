package dev.quorate.feature.rescue.snapshot.copies;

import static dev.quorate.feature.rescue.snapshot.copies.JournalWriter.done;
import static dev.quorate.feature.rescue.snapshot.copies.RestoredEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.LeaseOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Damages the database of the only member, and lets real etcd serve what {@code snapshot copy} makes of it. Recording a history takes
 * far longer than a seed, so 25 consecutive seeds share one.
 */
class GeneratedDamageIT {
    private static final List<String> VERSIONS =
            List.of(EtcdBinaries.V3_6, EtcdBinaries.V3_5, EtcdBinaries.V3_4, EtcdBinaries.V3_7);
    private static final int SEEDS_OF_HISTORY = 25;

    @TempDir
    private static Path histories;

    private static RecordedHistory history;
    private static long recorded = -1;
    private static final SalvageRates RATES = new SalvageRates();

    @TempDir
    private Path home;

    /** With authentication: a stale root and recent leaves, which can be repaired exactly, and old leaves, which cannot. */
    static List<Long> fewSeeds() {
        return SeedList.chosen("45,46,25");
    }

    static List<Long> manySeeds() {
        return SeedList.chosen("0-299");
    }

    @AfterAll
    static void compareRates() {
        RATES.verify();
    }

    @AfterAll
    static void closeHistory() {
        if (history != null) {
            history.close();
        }
        history = null;
        recorded = -1;
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void savesWhatCanBeSavedAndStatesTheRest(long seed) throws Exception {
        record(seed / SEEDS_OF_HISTORY);
        var random = new SplittableRandom(seed);
        PageDamage damage = pick(List.of(PageDamage.values()), seed);
        Optional<byte[]> damaged = damage.of(history, random);
        Path data = history.withDatabase(damaged);
        boolean restarted = random.nextBoolean();
        if (restarted) {
            history.crashLoop();
        }
        String left = database(data);
        Path result = home.resolve("result.db");

        StatedLoss loss = copy(data, result);

        assertThat(database(data).equals(left)).as("the database is unchanged").isTrue();
        judge(
                "seed %d, etcd %s, %s, %s%s"
                        .formatted(seed, history.version, history.variant, damage, restarted ? ", restarted" : ""),
                damage,
                loss,
                served(result, loss),
                new RecordedValues(left));
    }

    private static void judge(
            String seed, PageDamage damage, StatedLoss loss, Map<String, KeyValue> got, RecordedValues pages) {
        RecordedValues log = history.log();
        double right = share(key ->
                got.containsKey(name(key)) && got.get(name(key)).getValue().equals(key.getValue()));
        double inFiles = share(key -> log.has(key.getValue().toString())
                || pages.hasOnPage(key.getValue().toString()));
        boolean exact = loss.equals(StatedLoss.NONE);
        boolean equal = right == 100 && unstated(got, StatedLoss.NONE, log).isEmpty();
        String outcome = "%s: %s, %s, %.2f%% right of %.2f%% in the files"
                .formatted(
                        seed,
                        exact ? "exact" : loss.uncertain() + " uncertain",
                        equal ? "equal" : "different",
                        right,
                        inFiles);
        RATES.add(damage, new SalvageRates.Outcome(right, inFiles, equal, exact));
        System.out.println(outcome);
        assertThat(unstated(got, loss, log))
                .as("%s%n%s", outcome, loss.lines().stream().limit(6).toList())
                .isEmpty();
        assertThat(right)
                .as(outcome)
                .isGreaterThanOrEqualTo(Math.max(inFiles - 1, damage.varies() ? 0 : damage.required(inFiles)));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void savesWhatCanBeSavedWithMoreSeeds(long seed) throws Exception {
        savesWhatCanBeSavedAndStatesTheRest(seed);
    }

    private static void record(long number) throws Exception {
        if (recorded != number) {
            closeHistory();
            history = new RecordedHistory(
                    pick(VERSIONS, number),
                    pick(List.of(RecordedHistory.Variant.values()), number),
                    Files.createTempDirectory(histories, "history"));
            recorded = number;
        }
    }

    private static <T> T pick(List<T> all, long number) {
        return all.get((int) (number % all.size()));
    }

    private static String database(Path data) throws IOException {
        Path file = data.resolve("member/snap/db");
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }

    /** Whatever needs no flag is taken for exact. */
    private StatedLoss copy(Path data, Path result) throws IOException {
        Program program = new Program(home).findingEtcd();
        Program.Result plain = program.run("snapshot", "copy", data.toString(), result.toString());
        if (plain.status() == 0 && !plain.errorText().contains("--salvage")) {
            return StatedLoss.NONE;
        }
        assertThat(plain.errorText()).contains("--salvage");
        Files.deleteIfExists(result);
        Files.deleteIfExists(home.resolve("result.db.json"));
        program.succeeds("snapshot", "copy", data.toString(), result.toString(), "--salvage", "--yes");
        return new StatedLoss(Files.readAllLines(home.resolve("result.db.loss.txt")));
    }

    /** Also checks that leases, users and authentication are there, or are said to be lost. */
    private static Map<String, KeyValue> served(Path result, StatedLoss loss) throws Exception {
        boolean login = history.variant == RecordedHistory.Variant.AUTHENTICATED && !loss.mentions("DISABLED");
        try (EtcdCluster etcd = RestoredEtcd.of(history.version, result).start();
                Client client = history.connect(etcd, login ? "root" : "");
                Client anonymous = history.connect(etcd, "")) {
            if (login) {
                assertThat(done(client.getAuthClient().userGet(bytes("reader"))).getRoles())
                        .containsExactly("reader");
                assertThat(anonymous.getKVClient().get(bytes("/"))).failsWithin(Duration.ofMinutes(1));
            }
            for (long lease : loss.mentions("leases without keys") ? List.<Long>of() : history.leases()) {
                assertThat(done(client.getLeaseClient().timeToLive(lease, LeaseOption.DEFAULT))
                                .getGrantedTTL())
                        .isEqualTo(100_000);
            }
            return RecordedHistory.keysOf(client);
        }
    }

    /** The keys that differ although {@code loss} does not allow it. Old values have no checksum. */
    private static List<String> unstated(Map<String, KeyValue> got, StatedLoss loss, RecordedValues log) {
        return Stream.concat(history.keys().keySet().stream(), got.keySet().stream())
                .distinct()
                .filter(name -> {
                    KeyValue truth = history.keys().get(name);
                    KeyValue key = got.get(name);
                    boolean same = numbers(truth).equals(numbers(key))
                            && (truth.getValue().equals(key.getValue())
                                    || !log.has(truth.getValue().toString()));
                    return !same && !loss.allows(name, truth, key);
                })
                .map(name -> name + " is " + numbers(got.get(name)) + ", was "
                        + numbers(history.keys().get(name)))
                .toList();
    }

    private static List<Long> numbers(KeyValue key) {
        return key == null
                ? List.of()
                : List.of(key.getCreateRevision(), key.getModRevision(), key.getVersion(), key.getLease());
    }

    private static String name(KeyValue key) {
        return key.getKey().toString();
    }

    private static double share(Predicate<KeyValue> which) {
        return 100.0
                * history.keys().values().stream().filter(which).count()
                / history.keys().size();
    }
}

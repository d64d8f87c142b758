package dev.quorate.feature.rescue.snapshot.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.rescue.snapshot.copies.RecordedFiles.Commit;
import dev.quorate.feature.rescue.snapshot.copies.RecordedFiles.Contents;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.store.Integrity;
import dev.quorate.testing.SeedList;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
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

    /** From here on, 15 consecutive seeds share a history that changes all buckets. */
    private static final int FIRST_OF_ONE_PAGE = 1500;

    private static final int SEEDS_OF_ONE_PAGE = 15;

    @TempDir
    private static Path histories;

    private static RecordedHistory history;
    private static long recorded = -1;
    private static final SalvageRates RATES = new SalvageRates();

    @TempDir
    private Path home;

    /** With authentication: a stale root and recent leaves, which can be repaired exactly, old leaves, which cannot, and the pages of retries. */
    static List<Long> fewSeeds() {
        return SeedList.chosen("26,28,27,49");
    }

    static List<Long> manySeeds() {
        return SeedList.chosen("0-324");
    }

    static List<Long> rollbackSeeds() {
        return SeedList.chosen("325-374");
    }

    static List<Long> onePageSeeds() {
        return SeedList.chosen("1500-1559");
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
        Path data = history.withDatabase(damage.of(history.files(), random));
        boolean restarted = random.nextBoolean();
        if (restarted) {
            history.crashLoop();
        }
        String left = database(data);

        SalvageResult result = salvage(data);

        assertThat(database(data).equals(left)).as("the database is unchanged").isTrue();
        judge(title(seed) + ", " + damage + (restarted ? ", restarted" : ""), damage, result, new RecordedValues(left));
    }

    private static String title(long seed) {
        return "seed %d, etcd %s, %s".formatted(seed, history.version, history.variant);
    }

    private SalvageResult salvage(Path data) throws Exception {
        List<Long> leases = history.files().commits().stream()
                .flatMap(commit -> commit.contents().leases().stream())
                .distinct()
                .toList();
        boolean login = history.variant == RecordedHistory.Variant.AUTHENTICATED;
        return SalvageResult.of(List.of(data), home, new SalvageResult.Expected(history.version, login, leases));
    }

    private static void judge(String seed, PageDamage damage, SalvageResult result, RecordedValues pages) {
        RecordedValues log = history.files().log();
        Contents truth = history.files().last();
        double right = result.right(truth);
        // The log alone does not say whether a retry has succeeded, or the attempt before it.
        double inFiles = SalvageResult.share(
                truth,
                key -> (log.has(key.getValue().toString())
                                && !history.files()
                                        .retries()
                                        .contains(key.getValue().toString().substring(0, 8)))
                        || pages.hasOnPage(key.getValue().toString()));
        boolean equal =
                right == 100 && result.differences(truth, StatedLoss.NONE, log).isEmpty();
        String outcome = "%s: %s, %s, %.2f%% right of %.2f%% in the files"
                .formatted(seed, result.verdict(), equal ? "equal" : "different", right, inFiles);
        RATES.add(damage, new SalvageRates.Outcome(right, inFiles, equal, result.isExact()));
        System.out.println(outcome);

        assertThat(result.differences(truth, result.loss(), log))
                .as("%s%n%s", outcome, result.said())
                .isEmpty();
        assertThat(right)
                .as(outcome)
                .isGreaterThanOrEqualTo(Math.max(inFiles - 1, damage.varies() ? 0 : damage.required(inFiles)));
    }

    /** The database and the log each go back to a commit of their own, and half of the databases are damaged too. */
    @Tag("long")
    @ParameterizedTest
    @MethodSource("rollbackSeeds")
    void statesWhatARollbackHasLost(long seed) throws Exception {
        record(seed / SEEDS_OF_HISTORY);
        var random = new SplittableRandom(seed);
        List<Commit> commits = history.files().commits();
        LogDamage logDamage = pick(List.of(LogDamage.values()), seed);
        int logged = logDamage == LogDamage.NONE ? commits.size() - 1 : random.nextInt(commits.size() - 1);
        int stored = random.nextInt(commits.size());
        Optional<PageDamage> damage = random.nextBoolean()
                ? Optional.empty()
                : Optional.of(pick(List.of(PageDamage.values()), random.nextInt(1000)));
        Path data = history.withDatabase(
                damage.isEmpty()
                        ? Optional.of(commits.get(stored).database())
                        : damage.get().of(history.files().upTo(stored), random));
        Path file = RecordedFiles.endOf(data).file();
        int end = (int) commits.get(logged).logEnd();
        var log = new RecordedValues(
                Files.readString(file, StandardCharsets.ISO_8859_1).substring(0, end));
        logDamage.apply(file, end);

        SalvageResult result = salvage(data);

        String outcome = "%s, log %s at commit %d, database %s at commit %d: %s"
                .formatted(
                        title(seed),
                        logDamage,
                        logged,
                        damage.map(PageDamage::name).orElse("undamaged"),
                        stored,
                        result.verdict());
        System.out.println(outcome);
        boolean visible = logDamage != LogDamage.NONE && logDamage != LogDamage.ROLLED_BACK;
        if (visible || (damage.isEmpty() && commits.get(stored).logEnd() > end)) {
            assertThat(result.saysNothingIsLost())
                    .as("%s%n%s", outcome, result.said())
                    .isFalse();
        }
        // Nothing shows the writes that both files have lost, and damage can wipe out those that only the database had.
        List<Commit> possible = visible && !result.isExact()
                ? List.of(commits.getLast())
                : commits.subList(damage.isEmpty() ? Math.max(logged, stored) : logged, Math.max(logged, stored) + 1);
        assertThat(possible.stream().map(commit -> result.differences(commit.contents(), result.loss(), log)))
                .as("%s%n%s", outcome, result.said())
                .anyMatch(List::isEmpty);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void savesWhatCanBeSavedWithMoreSeeds(long seed) throws Exception {
        savesWhatCanBeSavedAndStatesTheRest(seed);
    }

    /** In each bucket, a page keeps its earlier content for two seeds, and a bit flips in a header for a third. */
    @Tag("long")
    @ParameterizedTest
    @MethodSource("onePageSeeds")
    void noticesTheDamageOfOnePage(long seed) throws Exception {
        assertThat(seed).isGreaterThanOrEqualTo(FIRST_OF_ONE_PAGE);
        record(seed / SEEDS_OF_ONE_PAGE, true);
        var random = new SplittableRandom(seed);
        List<Commit> commits = history.files().commits();
        String bucket = pick(OnePageDamage.BUCKETS, seed);
        OnePageDamage damage = seed % 3 == 2
                ? OnePageDamage.bitInHeader(bucket, commits, random)
                : OnePageDamage.earlierContent(bucket, commits, random);
        Commit truth = commits.get(damage.commit());
        Path data = history.withDatabase(Optional.of(truth.database()));
        LogDamage.ROLLED_BACK.apply(RecordedFiles.endOf(data).file(), (int) truth.logEnd());
        assertThat(DataDirectories.local()
                        .examineCopy(data.resolve("member"), data.resolve("member/wal"))
                        .orElseThrow()
                        .integrity())
                .as("before the damage")
                .isEqualTo(new Integrity.Sound(true));
        Files.write(data.resolve("member/snap/db"), damage.database());

        SalvageResult result = salvage(data);

        boolean locked = result.served().equals(SalvageResult.LOCKED);
        String outcome = "%s, %s at commit %d: %s%s"
                .formatted(title(seed), damage.text(), damage.commit(), result.verdict(), locked ? ", no login" : "");
        System.out.println(outcome);
        if (locked) {
            assertThat(bucket).as("%s%n%s", outcome, result.said()).isIn("authUsers", "root");
            return;
        }
        assertThat(result.differences(
                        truth.contents(), result.loss(), history.files().log()))
                .as("%s%n%s", outcome, result.said())
                .isEmpty();
        assertThat(result.otherDifferences(truth.contents()))
                .as("%s%n%s", outcome, result.said())
                .isEmpty();
    }

    private static void record(long number) throws Exception {
        record(number, false);
    }

    private static void record(long number, boolean allBuckets) throws Exception {
        if (recorded != number) {
            closeHistory();
            history = new RecordedHistory(
                    pick(VERSIONS, number),
                    pick(List.of(RecordedHistory.Variant.values()), number),
                    number,
                    Files.createTempDirectory(histories, "history"),
                    allBuckets);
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
}

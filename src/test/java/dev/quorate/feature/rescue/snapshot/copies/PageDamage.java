package dev.quorate.feature.rescue.snapshot.copies;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What disks and power cuts do to a database. It finds the pages with a reader of its own. */
enum PageDamage {
    THIRD_OF_LAST_COMMIT_STALE(100),
    ROOT_OF_KEYS_STALE(100),
    THREE_OLD_LEAVES_ZEROED(99.8),
    THREE_RECENT_LEAVES_ZEROED(100),
    LAST_COMMIT_TORN(100),
    STALE_PAGE_IN_RECENT_VALUE(100),
    HALF_OF_FOUR_COMMITS_STALE(100),
    HALF_OF_SIXTEEN_COMMITS_STALE(99.5),
    BRANCH_ZEROED(100),
    ROOT_OF_KEYS_ZEROED(100),
    ROOT_OF_BUCKETS_ZEROED(100),
    BOTH_METAS_ZEROED(100),
    BIT_IN_RECENT_VALUE(100),
    BIT_IN_OLD_VALUE(99.9),
    BIT_IN_SEPARATOR(99.9),
    PAGE_IN_OLD_VALUE_ZEROED(99.9),
    SHORT_RUN_ZEROED(99.5),
    LONG_RUN_ZEROED(96.5),
    TRUNCATED_BY_1_PERCENT(99.7),
    TRUNCATED_BY_10_PERCENT(97.5),
    TRUNCATED_BY_HALF(74.8),
    DELETED(20.4),
    SECTORS_ZEROED(99.5),
    SECTORS_OF_SIXTEEN_COMMITS_STALE(99.5),
    PAGES_OF_RETRIES_ZEROED(99.8);

    private static final int PAGE = 4096;
    private static final int SECTOR = 512;

    /** The percentage of keys that could be had from a Kubernetes-like database with 2,951 keys, of which a fifth were in the log. */
    final double possible;

    PageDamage(double possible) {
        this.possible = possible;
    }

    /** One point less than {@link #possible}. If even the damaged files have less, it is all that they have, within a tenth of a point. */
    double required(double inFiles) {
        return inFiles < possible - 1 ? inFiles - 0.1 : possible - 1;
    }

    /** Whether the loss depends on the pages that a seed or a restart hits, so that only the mean of many can be compared with {@link #possible}. */
    boolean varies() {
        return this == ROOT_OF_KEYS_STALE || this == HALF_OF_SIXTEEN_COMMITS_STALE || compareTo(SHORT_RUN_ZEROED) >= 0;
    }

    /** The damaged database; empty if it is deleted. */
    Optional<byte[]> of(RecordedFiles history, SplittableRandom random) {
        var file = new Pages(history, random);
        int used = (int) file.bytes.getLong(file.meta + 56);
        switch (this) {
            case THIRD_OF_LAST_COMMIT_STALE -> file.undo(1, PAGE, 3);
            case ROOT_OF_KEYS_STALE -> file.undo(1, file.keyRoot() * PAGE, PAGE, true);
            case THREE_OLD_LEAVES_ZEROED -> IntStream.range(0, 3).forEach(_ -> file.zero(file.leaf(0, 0.6), 1));
            case THREE_RECENT_LEAVES_ZEROED -> IntStream.range(0, 3).forEach(_ -> file.zero(file.leaf(0.95, 1), 1));
            case LAST_COMMIT_TORN -> file.undo(1, SECTOR, 4);
            case STALE_PAGE_IN_RECENT_VALUE -> {
                int page = file.value(true, 3 * PAGE) / PAGE + 1;
                file.bytes.put(page * PAGE, file.original, file.leaf(0, 1) * PAGE, PAGE);
            }
            case HALF_OF_FOUR_COMMITS_STALE -> file.undo(4, PAGE, 2);
            case HALF_OF_SIXTEEN_COMMITS_STALE -> file.undo(16, PAGE, 2);
            case BRANCH_ZEROED -> file.zero(file.branch(), 1);
            case ROOT_OF_KEYS_ZEROED -> file.zero(file.keyRoot(), 1);
            case ROOT_OF_BUCKETS_ZEROED -> file.zero(file.directory(), 1);
            case BOTH_METAS_ZEROED -> file.zero(0, 2);
            case BIT_IN_RECENT_VALUE -> file.flip(file.value(true, 100) + 50);
            case BIT_IN_OLD_VALUE -> file.flip(file.value(false, 100) + 50);
            case BIT_IN_SEPARATOR -> file.flip(file.separator() + 7);
            case PAGE_IN_OLD_VALUE_ZEROED -> file.zero(file.value(false, 2 * PAGE) / PAGE + 1, 1);
            case SHORT_RUN_ZEROED -> file.zero(random.nextInt(used - 16), 16);
            case LONG_RUN_ZEROED -> file.zero(random.nextInt(used - used / 20), used / 20);
            case TRUNCATED_BY_1_PERCENT -> file.bytes.limit(used * 99 / 100 * PAGE);
            case TRUNCATED_BY_10_PERCENT -> file.bytes.limit(used * 9 / 10 * PAGE + 1000);
            case TRUNCATED_BY_HALF -> file.bytes.limit(used / 2 * PAGE);
            case SECTORS_ZEROED -> random.ints(12, 0, used * (PAGE / SECTOR)).forEach(file::zeroSector);
            case SECTORS_OF_SIXTEEN_COMMITS_STALE -> file.undo(16, SECTOR, 4);
            case PAGES_OF_RETRIES_ZEROED -> file.zeroRetries();
            case DELETED -> {
                return Optional.empty();
            }
        }
        return Optional.of(Arrays.copyOf(file.bytes.array(), file.bytes.limit()));
    }

    /** A copy of the last commit. Pages are looked up in the original. */
    private static final class Pages {
        final ByteBuffer bytes;
        final int meta;
        private final RecordedFiles history;
        private final SplittableRandom random;
        private final ByteBuffer original;
        private final List<Integer> leaves = new ArrayList<>();
        private final List<Integer> branches = new ArrayList<>();

        Pages(RecordedFiles history, SplittableRandom random) {
            this.history = history;
            this.random = random;
            original = ByteBuffer.wrap(history.commits().getLast().database()).order(ByteOrder.LITTLE_ENDIAN);
            bytes = ByteBuffer.wrap(original.array().clone()).order(ByteOrder.LITTLE_ENDIAN);
            meta = original.getLong(64) > original.getLong(PAGE + 64) ? 0 : PAGE;
            walk(keyRoot());
        }

        private void walk(int page) {
            boolean branch = original.getShort(page * PAGE + 8) == 1;
            (branch ? branches : leaves).add(page);
            for (int index = 0; branch && index < count(page); index++) {
                walk((int) original.getLong(element(page, index) + 8));
            }
        }

        private int count(int page) {
            return original.getShort(page * PAGE + 10);
        }

        private static int element(int page, int index) {
            return page * PAGE + 16 + 16 * index;
        }

        int directory() {
            return (int) original.getLong(meta + 32);
        }

        /** It is the sixth bucket. */
        int keyRoot() {
            int element = element(directory(), 5);
            int name = element + original.getInt(element + 4);
            assertThat(new String(original.array(), name, 3, StandardCharsets.UTF_8))
                    .isEqualTo("key");
            return (int) original.getLong(name + 3);
        }

        int leaf(double from, double to) {
            return leaves.get((int) (leaves.size() * random.nextDouble(from, to)));
        }

        int branch() {
            return branches.get(random.nextInt(1, branches.size()));
        }

        int separator() {
            int page = branch();
            int element = element(page, random.nextInt(count(page)));
            return element + original.getInt(element);
        }

        /** The position of the current value of some key, in the tree. */
        int value(boolean inLog, int size) {
            String file = new String(original.array(), StandardCharsets.ISO_8859_1);
            Set<String> current = history.last().keys().values().stream()
                    .filter(key -> key.getValue().size() > size)
                    .map(key -> key.getValue().toString().substring(0, 8))
                    .collect(Collectors.toSet());
            List<Integer> found = new ArrayList<>();
            for (int leaf : leaves) {
                int end = (leaf + 1 + original.getInt(leaf * PAGE + 12)) * PAGE;
                RecordedValues.MARK
                        .matcher(file)
                        .region(leaf * PAGE, end)
                        .results()
                        .filter(mark ->
                                current.contains(mark.group()) && history.log().hasMark(mark.group()) == inLog)
                        .forEach(mark -> found.add(mark.start()));
            }
            return found.get(random.nextInt(found.size()));
        }

        void zero(int page, int count) {
            Arrays.fill(bytes.array(), page * PAGE, (page + count) * PAGE, (byte) 0);
        }

        void zeroSector(int sector) {
            Arrays.fill(bytes.array(), sector * SECTOR, (sector + 1) * SECTOR, (byte) 0);
        }

        /** Every copy of the last values that were written after a refusal. */
        void zeroRetries() {
            Set<String> last = history.retries().stream()
                    .filter(history.log()::hasMark)
                    .sorted(Comparator.reverseOrder())
                    .limit(4)
                    .collect(Collectors.toSet());
            RecordedValues.MARK
                    .matcher(new String(original.array(), StandardCharsets.ISO_8859_1))
                    .results()
                    .filter(mark -> last.contains(mark.group()))
                    .forEach(mark -> zero(mark.start() / PAGE, 1));
        }

        void flip(int position) {
            bytes.array()[position] ^= (byte) (1 << random.nextInt(5));
        }

        /** Loses one in {@code share} of the writes of the last {@code commits}, other than those of the meta pages. */
        void undo(int commits, int unit, int share) {
            for (int position = 2 * PAGE; position < bytes.limit(); position += unit) {
                undo(1 + random.nextInt(commits), position, unit, random.nextInt(share) == 0);
            }
        }

        void undo(int commits, int position, int length, boolean chosen) {
            byte[] earlier = history.commits()
                    .get(Math.max(0, history.commits().size() - 1 - commits))
                    .database();
            if (chosen) {
                byte[] old = position < earlier.length
                        ? Arrays.copyOfRange(earlier, position, position + length)
                        : new byte[length];
                bytes.put(position, old);
            }
        }
    }
}

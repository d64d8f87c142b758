package dev.quorate.feature.rescue.snapshot.copies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.rescue.snapshot.copies.RecordedFiles.Commit;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Damage to one page of one bucket, which often leaves a valid tree. It finds the pages with a reader of its own.
 *
 * @param commit the last one that the member has made
 */
@SuppressWarnings("ArrayRecordComponent")
record OnePageDamage(String text, int commit, byte[] database) {

    /** The buckets that are not listed are small, and lie within the page of the root. */
    static final List<String> BUCKETS = List.of("key", "lease", "authUsers", "authRoles", "root");

    private static final int PAGE = 4096;

    /** The bytes of a page's header that are not always 0, with the count as often as all others. */
    private static final int[] HEADER_BYTES = {0, 1, 8, 12, 10, 10, 10, 11};

    /** @param likeness how much of the header and the first key the page had before */
    private record LostWrite(int commit, int page, int likeness) {}

    /** A commit loses the write of one page. It is one of those whose earlier content is the hardest to tell from the new. */
    static OnePageDamage earlierContent(String bucket, List<Commit> commits, SplittableRandom random) {
        List<LostWrite> writes = new ArrayList<>();
        for (int commit = 1; commit < commits.size(); commit++) {
            byte[] before = commits.get(commit - 1).database();
            byte[] after = commits.get(commit).database();
            for (int page : pagesOf(bucket, after)) {
                if (page * PAGE < before.length && !page(before, page).equals(page(after, page))) {
                    writes.add(new LostWrite(commit, page, likeness(page(before, page), page(after, page))));
                }
            }
        }
        Collections.shuffle(writes, random);
        LostWrite lost = Collections.max(writes, Comparator.comparingInt(LostWrite::likeness));
        byte[] file = commits.get(lost.commit()).database().clone();
        page(file, lost.page()).put(page(commits.get(lost.commit() - 1).database(), lost.page()));
        return new OnePageDamage(
                "earlier content in %s, likeness %d".formatted(bucket, lost.likeness()), lost.commit(), file);
    }

    private static int likeness(ByteBuffer before, ByteBuffer after) {
        if (!before.slice(0, 10).equals(after.slice(0, 10))) {
            return 0;
        }
        return isLeaf(after) && key(before, 16).equals(key(after, 16)) ? 2 : 1;
    }

    static OnePageDamage bitInHeader(String bucket, List<Commit> commits, SplittableRandom random) {
        byte[] file = commits.getLast().database().clone();
        List<Integer> pages = pagesOf(bucket, file);
        int offset = HEADER_BYTES[random.nextInt(HEADER_BYTES.length)];
        int bit = random.nextInt(4);
        file[pages.get(random.nextInt(pages.size())) * PAGE + offset] ^= (byte) (1 << bit);
        return new OnePageDamage(
                "bit %d of header byte %d in %s".formatted(bit, offset, bucket), commits.size() - 1, file);
    }

    private static List<Integer> pagesOf(String bucket, byte[] file) {
        int root = (int) page(file, page(file, 0).getLong(64) > page(file, 1).getLong(64) ? 0 : 1)
                .getLong(32);
        ByteBuffer directory = page(file, root);
        for (int element = 16; element <= 16 * directory.getShort(10); element += 16) {
            if (key(directory, element).equals(bucket)) {
                root = (int) directory.getLong(element + directory.getInt(element + 4) + bucket.length());
            }
        }
        assertThat(root).as("the first page of " + bucket).isPositive();
        List<Integer> pages = new ArrayList<>(List.of(root));
        for (int next = 0; next < pages.size(); next++) {
            ByteBuffer page = page(file, pages.get(next));
            for (int index = 0; !isLeaf(page) && index < page.getShort(10); index++) {
                pages.add((int) page.getLong(24 + 16 * index));
            }
        }
        return pages;
    }

    private static boolean isLeaf(ByteBuffer page) {
        return page.getShort(8) == 2;
    }

    private static String key(ByteBuffer leaf, int element) {
        return StandardCharsets.ISO_8859_1
                .decode(leaf.slice(element + leaf.getInt(element + 4), leaf.getInt(element + 8)))
                .toString();
    }

    private static ByteBuffer page(byte[] file, int id) {
        return ByteBuffer.wrap(file).slice(id * PAGE, PAGE).order(ByteOrder.LITTLE_ENDIAN);
    }
}

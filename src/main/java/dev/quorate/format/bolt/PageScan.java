package dev.quorate.format.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads single pages of a file that may be damaged anywhere, whether a tree refers to them or not. */
public final class PageScan {
    static final int USUAL_PAGE = 4096;
    private static final int LARGEST_PAGE = 1 << 16;
    private static final long LARGEST_RUN = 128L << 20;
    private static final int SAMPLES = 64;
    private static final int SECTOR = 512;
    private static final byte[] ZEROS = new byte[SECTOR];

    private final FileChannel file;
    private final long size;
    private final int pageSize;

    /** Stale pages overlap, so bytes are read more than once. Without a limit, a crafted file would take quadratic time. */
    private long budget;

    /**
     * An element of a page.
     *
     * @param value empty in a branch
     * @param child 0 in a leaf
     */
    public record Cell(Slice key, Slice value, boolean bucket, long child) {}

    /**
     * A branch or a leaf, with those of its elements that lie within it.
     *
     * @param position in the file of the array that the slices refer to
     * @param whole whether all elements are there, in order and without space between them
     */
    public record TreePage(long position, boolean branch, List<Cell> cells, boolean whole) {}

    /** @param file is not closed */
    public PageScan(FileChannel file) throws IOException {
        this.file = file;
        this.size = file.size();
        this.pageSize = likelyPageSize();
        this.budget = 32 * size + LARGEST_RUN;
    }

    /** Both meta pages may be lost, so the size is the one at which most pages begin with their own ID. */
    private int likelyPageSize() throws IOException {
        int best = USUAL_PAGE;
        int most = 0;
        for (int tried = USUAL_PAGE; tried <= LARGEST_PAGE; tried *= 2) {
            long step = Math.max(1, size / tried / SAMPLES);
            int found = 0;
            for (long id = 1; id * tried < size; id += id < SAMPLES ? 1 : step) {
                found += new Page(read(id * tried, Page.HEADER), 0).id() == id ? 1 : 0;
            }
            if (found > most) {
                best = tried;
                most = found;
            }
        }
        return best;
    }

    /** The number of entries on all leaves, from their headers alone. */
    public long entries() throws IOException {
        long entries = 0;
        for (long id = 2; id < pages(); id++) {
            var page = new Page(read(id * pageSize, Page.HEADER), 0);
            if (page.id() == id && page.kind() == Page.LEAF) {
                entries += Math.min(page.count(), pageSize / Page.ELEMENT);
            }
        }
        return entries;
    }

    /** The number of pages, including a last one that is incomplete. */
    public long pages() {
        return Math.ceilDiv(size, pageSize);
    }

    /**
     * Empty unless a branch or a leaf with this ID is at its place.
     *
     * @throws DamagedException if the pages of the file overlap far more than those of any database
     */
    public Optional<TreePage> page(long id) throws IOException, DamagedException {
        if (id < 2 || id >= pages()) {
            return Optional.empty();
        }
        long position = id * pageSize;
        Page page = new Page(read(position, (int) Math.min(pageSize, Math.max(Page.HEADER, size - position))), 0);
        long length = Math.min((page.overflow() + 1) * pageSize, size - position);
        if (!page.isTreePage(id) || length > LARGEST_RUN) {
            return Optional.empty();
        }
        if (length > pageSize) {
            budget -= length;
            if (budget < 0) {
                throw new DamagedException("has too many pages that overlap");
            }
            page = new Page(fill(Arrays.copyOf(page.bytes(), (int) length), pageSize, position), 0);
        }
        return Optional.of(cells(page, position));
    }

    /** The leaf of a small bucket, which is stored in the bucket's own {@code entry} on {@code parent}. */
    public static Optional<TreePage> inline(TreePage parent, Cell entry) {
        Slice value = entry.value();
        int start = value.offset() + 2 * Long.BYTES;
        if (value.length() < 2 * Long.BYTES + Page.HEADER) {
            return Optional.empty();
        }
        Page page = new Page(Arrays.copyOfRange(value.page(), start, value.offset() + value.length()), 0);
        return page.kind() == Page.LEAF ? Optional.of(cells(page, parent.position() + start)) : Optional.empty();
    }

    /** The root page of the bucket {@code entry}; 0 if it is {@linkplain #inline inline}. */
    public static long root(Cell entry) {
        return entry.value().length() < Long.BYTES
                ? -1
                : Long.reverseBytes(entry.value().number());
    }

    /** The elements themselves show whether the count in the header is wrong. */
    private static TreePage cells(Page page, long position) {
        if (page.impliedCount() > 0 && page.impliedCount() != page.count()) {
            TreePage repaired = cells(page, page.impliedCount(), position);
            if (repaired.whole()) {
                return repaired;
            }
        }
        return cells(page, page.count(), position);
    }

    private static TreePage cells(Page page, int count, long position) {
        boolean branch = page.kind() == Page.BRANCH;
        List<Cell> cells = new ArrayList<>();
        boolean fits = Page.HEADER + (long) count * Page.ELEMENT <= page.bytes().length;
        boolean whole = fits && count == page.impliedCount();
        int end = Page.HEADER + count * Page.ELEMENT;
        for (int index = 0; fits && index < count; index++) {
            Optional<Cell> found = cell(page, index);
            if (found.isEmpty() || found.get().key().offset() < end || isUnreadable(found.get())) {
                whole = false;
                continue;
            }
            Cell cell = found.get();
            whole &= cell.key().offset() == end
                    && (cells.isEmpty() || cells.getLast().key().compareTo(cell.key()) < 0);
            end = cell.key().offset() + cell.key().length() + cell.value().length();
            cells.add(cell);
        }
        return new TreePage(position, branch, cells, whole);
    }

    private static boolean isUnreadable(Cell cell) {
        Slice key = cell.key();
        return UnreadableBlocks.areAmong(
                key.page(),
                key.offset(),
                key.offset() + key.length() + cell.value().length());
    }

    private static Optional<Cell> cell(Page page, int index) {
        try {
            if (page.kind() == Page.BRANCH) {
                return Optional.of(
                        new Cell(page.childKey(index), new Slice(page.bytes(), 0, 0), false, page.child(index)));
            }
            Page.Entry entry = page.entry(index);
            return Optional.of(new Cell(entry.key(), entry.value(), entry.bucket(), 0));
        } catch (IndexOutOfBoundsException _) {
            return Optional.empty();
        }
    }

    /** Whether a part of {@code value} looks lost: a sector has only zeros, or an overflow page begins with its own ID. */
    public boolean hasLostPage(TreePage page, Slice value) {
        long start = page.position() + value.offset();
        long end = start + value.length();
        for (long sector = Math.ceilDiv(start, SECTOR) * SECTOR; sector + Page.HEADER <= end; sector += SECTOR) {
            int offset = (int) (sector - page.position());
            int length = (int) Math.min(SECTOR, end - sector);
            boolean first = sector % pageSize == 0;
            if ((first && new Page(value.page(), offset).id() == sector / pageSize)
                    || ((first || length == SECTOR)
                            && Arrays.equals(value.page(), offset, offset + length, ZEROS, 0, length))) {
                return true;
            }
        }
        return false;
    }

    /** Has zeros for what lies beyond the end of the file. */
    private byte[] read(long position, int length) throws IOException {
        return fill(new byte[length], 0, position);
    }

    /** Reads {@code target}, which begins at {@code position}, except for the first {@code known} bytes. */
    private byte[] fill(byte[] target, int known, long position) throws IOException {
        UnreadableBlocks.fill(file, ByteBuffer.wrap(target).position(known), position);
        return target;
    }
}

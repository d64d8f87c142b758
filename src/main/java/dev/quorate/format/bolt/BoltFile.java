package dev.quorate.format.bolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the pages of a database file. */
final class BoltFile implements AutoCloseable {

    /** The smallest and largest possible page size. bbolt uses the page size of the operating system that created the file. */
    private static final int SMALLEST_PAGE = 1 << 9;

    private static final int LARGEST_PAGE = 1 << 16;

    /**
     * Maximum size of a page with its overflow pages, in bytes. It is far larger than any entry or free list of etcd, and
     * fits into memory.
     */
    private static final long LARGEST_RUN = 128L << 20;

    private static final String WITHOUT_META = "is damaged: neither of its first two pages is intact";

    private final SeekableByteChannel channel;
    private final Meta meta;
    private final long length;
    private final boolean ownsChannel;

    private BoltFile(SeekableByteChannel channel, Meta meta, boolean ownsChannel) throws IOException, DamagedException {
        if (meta.pages() < 2 || meta.pages() > Integer.MAX_VALUE) {
            throw new DamagedException("has an invalid page count (" + Long.toUnsignedString(meta.pages()) + ")");
        }
        this.channel = channel;
        this.meta = meta;
        this.length = channel.size();
        this.ownsChannel = ownsChannel;
    }

    /** Uses {@code meta}, whatever the meta pages say. Does not close {@code channel}. */
    static BoltFile at(SeekableByteChannel channel, Meta meta) throws IOException, DamagedException {
        return new BoltFile(channel, meta, false);
    }

    /**
     * Uses the newer of the valid meta pages of {@code channel}, which is closed with this file, or if this fails.
     *
     * @throws DamagedException if neither meta page is valid, or the file is truncated
     */
    static BoltFile open(SeekableByteChannel channel) throws IOException, DamagedException {
        try {
            var file = new BoltFile(channel, newest(channel), true);
            file.requireLength(file.meta.size());
            return file;
        } catch (IOException | DamagedException e) {
            channel.close();
            throw e;
        }
    }

    Meta meta() {
        return meta;
    }

    SeekableByteChannel channel() {
        return channel;
    }

    private static Meta newest(SeekableByteChannel channel) throws IOException, DamagedException {
        if (channel.size() == 0) {
            throw new DamagedException("is empty");
        }
        if (TextTransfer.hasChanged(channel)) {
            throw new DamagedException(
                    "is damaged: its line feeds were converted to CRLF, probably by a transfer in text mode");
        }
        List<Meta> found = metas(channel);
        if (found.isEmpty()) {
            throw new DamagedException(withoutMeta(channel));
        }
        return found.getFirst();
    }

    private void requireLength(long needed) throws DamagedException {
        if (needed > length) {
            throw new DamagedException("is truncated: it has only " + length + " of " + meta.size() + " bytes");
        }
    }

    private static String withoutMeta(SeekableByteChannel channel) throws IOException, DamagedException {
        byte[] head = new byte[(int) Math.min(channel.size(), Meta.END)];
        read(channel, ByteBuffer.wrap(head), 0);
        if (!Meta.begins(head)) {
            return hasPages(channel) ? WITHOUT_META : "is not an etcd database";
        }
        if (head.length < Meta.END) {
            return "is truncated: it has only " + head.length + " bytes, which is less than one page";
        }
        int version = Meta.version(head);
        return version == Meta.VERSION
                ? WITHOUT_META
                : "has database format version " + version + ", but etcd uses version " + Meta.VERSION;
    }

    /** Whether one of the first pages, or of a few later ones, is a page of a tree with its own ID. */
    private static boolean hasPages(SeekableByteChannel channel) throws IOException, DamagedException {
        for (long id = 2; (id + 1) * PageScan.USUAL_PAGE <= channel.size(); id += id < 16 ? 1 : id) {
            byte[] header = new byte[Page.HEADER];
            read(channel, ByteBuffer.wrap(header), id * PageScan.USUAL_PAGE);
            if (new Page(header, 0).isTreePage(id)) {
                return true;
            }
        }
        return false;
    }

    /** The valid meta pages, the newer first. */
    static List<Meta> metas(SeekableByteChannel channel) throws IOException, DamagedException {
        Optional<Meta> first = metaAt(channel, 0).filter(meta -> plausible(meta.pageSize()));
        if (first.isPresent()) {
            Optional<Meta> second = metaAt(channel, first.get().pageSize())
                    .filter(meta -> meta.pageSize() == first.get().pageSize());
            return Stream.concat(first.stream(), second.stream())
                    .sorted(Comparator.comparingLong(Meta::transaction).reversed())
                    .toList();
        }
        for (int pageSize = SMALLEST_PAGE; pageSize <= LARGEST_PAGE; pageSize *= 2) {
            int expected = pageSize;
            Optional<Meta> second = metaAt(channel, pageSize).filter(meta -> meta.pageSize() == expected);
            if (second.isPresent()) {
                return List.of(second.get());
            }
        }
        return List.of();
    }

    private static boolean plausible(int pageSize) {
        return pageSize >= SMALLEST_PAGE && pageSize <= LARGEST_PAGE && Integer.bitCount(pageSize) == 1;
    }

    private static Optional<Meta> metaAt(SeekableByteChannel channel, long position)
            throws IOException, DamagedException {
        if (channel.size() < position + Meta.END) {
            return Optional.empty();
        }
        byte[] bytes = new byte[Meta.END];
        read(channel, ByteBuffer.wrap(bytes), position);
        return Meta.in(bytes);
    }

    /** Reads page {@code id} with its overflow pages. */
    Page page(long id) throws IOException, DamagedException {
        if (id < 2 || id >= meta.pages()) {
            throw new DamagedException(
                    "refers to page " + Long.toUnsignedString(id) + ", but has only " + meta.pages() + " pages");
        }
        long position = id * meta.pageSize();
        requireLength(position + meta.pageSize());
        byte[] bytes = new byte[meta.pageSize()];
        read(channel, ByteBuffer.wrap(bytes), position);
        Page page = new Page(bytes, 0);
        if (page.id() != id) {
            throw new DamagedException(
                    "has page " + Long.toUnsignedString(page.id()) + " where page " + id + " should be");
        }
        return page.overflow() == 0 ? page : whole(page, id, position);
    }

    private Page whole(Page page, long id, long position) throws IOException, DamagedException {
        long size = (page.overflow() + 1) * meta.pageSize();
        if (id + page.overflow() >= meta.pages() || size > LARGEST_RUN) {
            throw new DamagedException("has a page with an invalid size (page " + id + ", " + size + " bytes)");
        }
        requireLength(position + size);
        byte[] bytes = Arrays.copyOf(page.bytes(), (int) size);
        read(channel, ByteBuffer.wrap(bytes).position(meta.pageSize()), position + meta.pageSize());
        return new Page(bytes, 0);
    }

    /** The offset of {@code slice} in the file, computed from the page ID that its page begins with. */
    long position(Slice slice) {
        return new Page(slice.page(), 0).id() * meta.pageSize() + slice.offset();
    }

    byte[] read(long position, int length) throws IOException, DamagedException {
        byte[] bytes = new byte[length];
        read(channel, ByteBuffer.wrap(bytes), position);
        return bytes;
    }

    private static void read(SeekableByteChannel channel, ByteBuffer target, long position)
            throws IOException, DamagedException {
        try {
            for (long start = position - target.position(); target.hasRemaining(); ) {
                if (UnreadableBlocks.read(channel, target, start + target.position()) < 0) {
                    throw new IOException("unexpected end of file");
                }
            }
        } catch (UnreadableBlockException e) {
            throw e.asDamage();
        }
    }

    @Override
    public void close() throws IOException {
        if (ownsChannel) {
            channel.close();
        }
    }
}

package dev.quorate.format.bolt;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a new database from entries that come in order. The pages are written one after the other, and only the first key
 * of each stays in memory.
 */
public final class BoltWriter implements AutoCloseable {

    private static final int PAGE_SIZE = 4096;
    private static final int META = 4;
    private static final int MAGIC = 0xED0CDAED;

    /** bbolt cannot rebalance a branch with one child. */
    private static final int FEWEST_ELEMENTS = 2;

    private final FileChannel channel;
    private final OutputStream out;
    private final List<Element> buckets = new ArrayList<>();
    private long nextPage = 2;

    /** An entry of a leaf, or without a value the first key below the page {@code child}. */
    private record Element(byte[] key, byte[] value, long child) {

        int size() {
            return Page.ELEMENT + key.length + value.length;
        }
    }

    /** @param channel an empty file, which is closed with this writer */
    public BoltWriter(FileChannel channel) throws IOException {
        this.channel = channel;
        this.out = new BufferedOutputStream(Channels.newOutputStream(channel.position(2L * PAGE_SIZE)), 1 << 18);
    }

    /** Begins a bucket. Buckets must come in the order of their names, and each must be ended before the next begins. */
    public BucketWriter bucket(byte[] name) {
        return new BucketWriter(name, 0);
    }

    /** Completes the file, which is not a database before. */
    public void finish() throws IOException {
        BucketWriter root = new BucketWriter(new byte[0], 1);
        for (Element bucket : buckets) {
            root.put(bucket.key(), bucket.value());
        }
        long rootPage = root.root();
        long freelist = nextPage++;
        byte[] free = new byte[PAGE_SIZE];
        afterHeader(free, freelist, Page.FREELIST, 0);
        out.write(free);
        out.flush();
        for (int id = 0; id < 2; id++) {
            byte[] page = new byte[PAGE_SIZE];
            ByteBuffer meta = afterHeader(page, id, META, 0);
            meta.putInt(MAGIC).putInt(Meta.VERSION).putInt(PAGE_SIZE).putInt(0);
            meta.putLong(rootPage)
                    .putLong(0)
                    .putLong(freelist)
                    .putLong(nextPage)
                    .putLong(id);
            meta.putLong(new Slice(page, Page.HEADER, meta.position() - Page.HEADER).fingerprint());
            channel.position((long) id * PAGE_SIZE);
            out.write(page);
            out.flush();
        }
    }

    /** Writes the header of {@code page}, and returns the place after it. */
    private static ByteBuffer afterHeader(byte[] page, long id, int kind, int count) {
        return ByteBuffer.wrap(page)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(id)
                .putShort((short) kind)
                .putShort((short) count)
                .putInt(page.length / PAGE_SIZE - 1);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Writes the tree of one bucket. */
    public final class BucketWriter {

        private final byte[] name;
        private final Level leaves;

        private BucketWriter(byte[] name, int flags) {
            this.name = name;
            this.leaves = new Level(Page.LEAF, flags);
        }

        /** Keys must come in ascending order. */
        public void put(byte[] key, byte[] value) throws IOException {
            leaves.add(new Element(key, value, 0));
        }

        public void end() throws IOException {
            ByteBuffer header = ByteBuffer.allocate(2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            buckets.add(new Element(name, header.putLong(root()).array(), 0));
        }

        private long root() throws IOException {
            List<Element> pages = leaves.end();
            while (pages.size() > 1) {
                Level branches = new Level(Page.BRANCH, 0);
                for (int index = 0; index < pages.size(); index++) {
                    if (index < pages.size() - 1) {
                        branches.add(pages.get(index));
                    } else {
                        branches.addToPage(pages.get(index)); // never alone on a page
                    }
                }
                pages = branches.end();
            }
            return pages.getFirst().child();
        }
    }

    /** The pages of one level of a tree. */
    private final class Level {

        private final int kind;
        private final int flags;
        private final List<Element> written = new ArrayList<>();
        private final List<Element> elements = new ArrayList<>();
        private int size = Page.HEADER;

        Level(int kind, int flags) {
            this.kind = kind;
            this.flags = flags;
        }

        void add(Element element) throws IOException {
            if (elements.size() >= FEWEST_ELEMENTS && size + element.size() > pages() * PAGE_SIZE) {
                write();
            }
            addToPage(element);
        }

        void addToPage(Element element) {
            elements.add(element);
            size += element.size();
        }

        /** Returns an element for each page. */
        List<Element> end() throws IOException {
            write();
            return written;
        }

        private int pages() {
            return Math.ceilDiv(size, PAGE_SIZE);
        }

        private void write() throws IOException {
            byte[] bytes = new byte[pages() * PAGE_SIZE];
            ByteBuffer page = afterHeader(bytes, nextPage, kind, elements.size());
            int data = Page.HEADER + elements.size() * Page.ELEMENT;
            for (Element element : elements) {
                int distance = data - page.position();
                if (kind == Page.LEAF) {
                    page.putInt(flags)
                            .putInt(distance)
                            .putInt(element.key().length)
                            .putInt(element.value().length);
                } else {
                    page.putInt(distance).putInt(element.key().length).putLong(element.child());
                }
                page.put(data, element.key()).put(data + element.key().length, element.value());
                data += element.size() - Page.ELEMENT;
            }
            out.write(bytes);
            byte[] first =
                    elements.isEmpty() ? new byte[0] : elements.getFirst().key();
            written.add(new Element(first, new byte[0], nextPage));
            nextPage += pages();
            elements.clear();
            size = Page.HEADER;
        }
    }
}

package dev.quorate.format.bolt;

import dev.quorate.base.job.ByteProgress;
import dev.quorate.format.bolt.BoltDatabase.Visitor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks through a database once, and checks it. */
final class Walk {

    private static final int BUCKET_HEADER = 16;

    private final BoltFile file;
    private final Visitor visitor;
    private final WalkLimits limits;
    private final BitSet used = new BitSet();
    private final ByteProgress progress;

    Walk(BoltFile file, Visitor visitor) {
        this.file = file;
        this.limits = new WalkLimits(file.meta().size());
        this.visitor = visitor;
        this.progress = ByteProgress.begin("reading the database", file.meta().size());
    }

    /** Handles each entry of a bucket. */
    @FunctionalInterface
    private interface Each {
        void take(Page.Entry entry) throws IOException, DamagedException;
    }

    void run() throws IOException, DamagedException {
        try (progress) {
            buckets(bucket -> new Bucket(this::entry).page(root(bucket.value())));
            free();
        } catch (IndexOutOfBoundsException e) {
            throw new DamagedException("has " + e.getMessage());
        }
    }

    /** See {@link BoltDatabase#skim}. */
    void skim(String large, int count) throws IOException, DamagedException {
        try (progress) {
            buckets(bucket -> {
                if (bucket.key().is(large)) {
                    last(root(bucket.value()), count);
                } else {
                    new Bucket(this::entry).page(root(bucket.value()));
                }
            });
        } catch (IndexOutOfBoundsException e) {
            throw new DamagedException("has " + e.getMessage());
        }
    }

    boolean fitsOnOnePage(String name) throws IOException, DamagedException {
        List<Page> roots = new ArrayList<>();
        try (progress) {
            buckets(bucket -> {
                if (bucket.key().is(name)) {
                    roots.add(root(bucket.value()));
                }
            });
        } catch (IndexOutOfBoundsException e) {
            throw new DamagedException("has " + e.getMessage());
        }
        return roots.stream().noneMatch(root -> root.kind() == Page.BRANCH);
    }

    private void buckets(Each each) throws IOException, DamagedException {
        List<Page.Entry> buckets = new ArrayList<>();
        new Bucket(buckets::add).pages(file.meta().root());
        for (Page.Entry bucket : buckets) {
            require(bucket.bucket(), "has an entry " + bucket.key().shortText() + " outside of any bucket");
            visitor.bucket(bucket.key());
            each.take(bucket);
        }
    }

    /** The root page of a bucket. For a small bucket it is stored inline, after the bucket's header. */
    private Page root(Slice header) throws IOException, DamagedException {
        require(header.length() >= BUCKET_HEADER, "has a bucket without a root");
        long root = Long.reverseBytes(header.number());
        if (root != 0) {
            return use(root);
        }
        require(header.length() >= BUCKET_HEADER + Page.HEADER, "has a bucket without a page");
        var inline = new Page(header.page(), header.offset() + BUCKET_HEADER);
        require(
                inline.count() > 0 || header.length() == BUCKET_HEADER + Page.HEADER,
                "has a bucket whose header does not match its entries");
        return inline;
    }

    private void last(Page root, int count) throws IOException, DamagedException {
        Deque<Page.Entry> found = new ArrayDeque<>();
        collectLast(root, count, found);
        for (Page.Entry each : found) {
            entry(each);
        }
    }

    private void collectLast(Page page, int count, Deque<Page.Entry> found) throws IOException, DamagedException {
        limits.enter(page);
        for (int i = page.count() - 1; i >= 0 && found.size() < count; i--) {
            if (page.kind() == Page.BRANCH) {
                collectLast(use(page.child(i)), count, found);
            } else if (page.kind() == Page.LEAF) {
                found.addFirst(page.entry(i));
            }
        }
        limits.leave(page);
    }

    /** Visits an entry. A nested bucket is visited as an entry without a value, as in bbolt; etcd has no nested buckets. */
    private void entry(Page.Entry entry) throws IOException, DamagedException {
        if (entry.bucket()) {
            visitor.entry(entry.key(), new Slice(entry.value().page(), 0, 0));
            new Bucket(this::entry).page(root(entry.value()));
            return;
        }
        visitor.entry(entry.key(), entry.value());
    }

    private void free() throws IOException, DamagedException {
        if (file.meta().freelist() == Meta.NO_FREELIST) {
            return;
        }
        Page list = use(file.meta().freelist());
        require(list.kind() == Page.FREELIST, "has no list of free pages where it should be");
        for (long page : list.freePages()) {
            boolean known = page >= 2 && page < file.meta().pages();
            require(
                    known && !used.get((int) page),
                    "has a page that is marked both free and in use (page " + page + ")");
            used.set((int) page);
        }
        int lost = used.nextClearBit(2);
        require(lost >= file.meta().pages(), "has a page that is neither free nor in use (page " + lost + ")");
    }

    private Page use(long id) throws IOException, DamagedException {
        Page page = file.page(id);
        for (int part = (int) id; part <= id + page.overflow(); part++) {
            require(!used.get(part), "uses page " + part + " twice");
            used.set(part);
        }
        progress.add((page.overflow() + 1L) * file.meta().pageSize());
        return page;
    }

    private static void require(boolean good, String otherwise) throws DamagedException {
        if (!good) {
            throw new DamagedException(otherwise);
        }
    }

    /** Walks the tree of one bucket, and checks that its keys are in ascending order. */
    private final class Bucket {
        private final Each each;
        private @Nullable Slice last;

        Bucket(Each each) {
            this.each = each;
        }

        void pages(long root) throws IOException, DamagedException {
            page(use(root));
        }

        void page(Page page) throws IOException, DamagedException {
            require(page.holdsItsElements(), "has a page with an invalid entry count (page " + page.id() + ")");
            limits.enter(page);
            switch (page.kind()) {
                case Page.LEAF -> leaf(page);
                case Page.BRANCH -> branch(page);
                default ->
                    throw new DamagedException(
                            "has a page of unknown type " + page.kind() + " (page " + page.id() + ")");
            }
            if (page.count() != page.impliedCount() && (page.count() > 0 || page.start() == 0)) {
                throw new DamagedException(
                        "has a page whose header does not match its entries (page " + page.id() + ")");
            }
            limits.leave(page);
        }

        private void leaf(Page page) throws IOException, DamagedException {
            for (int i = 0; i < page.count(); i++) {
                Page.Entry entry = page.entry(i);
                limits.take(entry);
                requireAfterLast(entry.key(), page);
                last = entry.key();
                each.take(entry);
            }
        }

        private void branch(Page page) throws IOException, DamagedException {
            for (int i = 0; i < page.count(); i++) {
                Slice first = page.childKey(i);
                requireAfterLast(first, page);
                Page child = use(page.child(i));
                if (beginsBelow(child, first)) {
                    throw new DamagedException("has a separator on page %d that is above the first key of page %d"
                            .formatted(page.id(), child.id()));
                }
                page(child);
            }
        }

        private void requireAfterLast(Slice key, Page page) throws DamagedException {
            if (last != null && last.compareTo(key) >= 0) {
                throw new DamagedException("has keys out of order on page " + page.id());
            }
        }

        private static boolean beginsBelow(Page page, Slice separator) {
            return page.count() > 0
                    && switch (page.kind()) {
                        case Page.LEAF -> page.entry(0).key().compareTo(separator) < 0;
                        case Page.BRANCH -> page.childKey(0).compareTo(separator) < 0;
                        default -> false;
                    };
        }
    }
}

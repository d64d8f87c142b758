package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.PageScan;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.format.store.StoredEntry;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One version of the root of a database, with the contents of all buckets but the keys. Each commit writes a new one. */
public final class BucketDirectory {
    /** The buckets of every database, in order. */
    public static final List<String> NAMES = List.of(
            "alarm", "auth", "authRoles", "authUsers", "cluster", "key", "lease", "members", "members_removed", "meta");

    private static final int MAX_DEPTH = 8;

    private final PageScan scan;
    private final NavigableMap<String, NavigableMap<Bytes, byte[]>> buckets = new TreeMap<>();
    private final Set<String> damaged = new TreeSet<>(NAMES);
    private final Map<String, NavigableMap<Bytes, byte[]>> remains = new HashMap<>();
    private final Set<String> paged = new HashSet<>();
    private final StoredClusterReader reader = new StoredClusterReader();
    private Optional<PlacedCell> keys = Optional.empty();

    /** An element of a leaf, with that leaf. */
    record PlacedCell(PageScan.TreePage page, PageScan.Cell cell) {}

    private BucketDirectory(PageScan scan) {
        this.scan = scan;
    }

    /** The usable ones in {@code file}, newest first. */
    static List<BucketDirectory> allIn(ScannedFile file, int limit) throws IOException, DamagedException {
        Comparator<BucketDirectory> newestFirst = Comparator.comparingLong(BucketDirectory::index)
                .thenComparingLong(BucketDirectory::compacted)
                .reversed();
        List<BucketDirectory> found = new ArrayList<>();
        for (long page : file.directoryPages()) {
            var directory = new BucketDirectory(file.scan());
            directory.read(page);
            if (directory.bucket("meta").isPresent() && directory.index() > 0) {
                found.add(directory);
                found.sort(newestFirst);
                found.subList(Math.min(limit, found.size()), found.size()).clear();
            }
        }
        return found;
    }

    private void read(long root) throws IOException, DamagedException {
        List<PlacedCell> entries = new ArrayList<>();
        if (!collect(scan.page(root), entries, new HashSet<>(), 0)) {
            return;
        }
        for (PlacedCell entry :
                entries.stream().filter(each -> each.cell().bucket()).toList()) {
            String name = entry.cell().key().text();
            if (name.equals("key")) {
                keys = Optional.of(entry);
                damaged.remove(name);
            } else if (NAMES.contains(name)) {
                readBucket(name, entry);
            }
        }
    }

    private void readBucket(String name, PlacedCell entry) throws IOException, DamagedException {
        long root = PageScan.root(entry.cell());
        List<PlacedCell> cells = new ArrayList<>();
        var top = root == 0 ? PageScan.inline(entry.page(), entry.cell()) : scan.page(root);
        boolean whole = collect(top, cells, new HashSet<>(), 0);
        NavigableMap<Bytes, byte[]> content = new TreeMap<>();
        reader.bucket(entry.cell().key());
        for (PlacedCell each : cells) {
            if (!accepts(name, each.cell())) {
                whole = false;
                continue;
            }
            content.put(
                    StoredMessage.bytes(each.cell().key()),
                    StoredMessage.bytes(each.cell().value()).unsafeArray());
        }
        if (!whole) {
            remains.put(name, content);
            return;
        }
        buckets.put(name, content);
        damaged.remove(name);
        if (root != 0) {
            paged.add(name);
        }
    }

    /** The page may belong to another bucket by now. */
    private boolean accepts(String name, PageScan.Cell cell) {
        if (!StoredEntry.isReadable(name, cell.key(), cell.value())) {
            return false;
        }
        try {
            boolean fits = !cell.bucket() && !FoundChange.isRevision(cell.key());
            if (fits) {
                reader.entry(cell.key(), cell.value());
            }
            return fits && cell.key().length() > 0;
        } catch (DamagedException _) {
            return false;
        }
    }

    /** Adds the entries below {@code top}, and returns whether they are complete. */
    private boolean collect(Optional<PageScan.TreePage> top, List<PlacedCell> cells, Set<Long> seen, int depth)
            throws IOException, DamagedException {
        if (top.isEmpty() || depth > MAX_DEPTH) {
            return false;
        }
        boolean whole = top.get().whole();
        for (PageScan.Cell cell : top.get().cells()) {
            if (FoundChange.isRevision(cell.key()) && top.get().branch()) {
                return false; // the page now belongs to the keys, whose tree can be very large
            }
            int first = cells.size();
            if (!top.get().branch()) {
                cells.add(new PlacedCell(top.get(), cell));
            } else if (!seen.add(cell.child())
                    || !collect(scan.page(cell.child()), cells, seen, depth + 1)
                    || cells.size() == first
                    || !cells.get(first).cell().key().equals(cell.key())) {
                whole = false;
            }
        }
        return whole;
    }

    /** Empty if it is damaged. */
    Optional<NavigableMap<Bytes, byte[]>> bucket(String name) {
        return Optional.ofNullable(buckets.get(name));
    }

    /** The entries that can still be read of a damaged bucket. */
    Map<Bytes, byte[]> remains(String name) {
        return remains.getOrDefault(name, new TreeMap<>());
    }

    /** The entry of the bucket {@code key}. */
    Optional<PlacedCell> keys() {
        return keys;
    }

    boolean isWhole() {
        return damaged.isEmpty();
    }

    /** Whether the bucket has pages of its own, which can be older than this directory. */
    boolean isPaged(String name) {
        return paged.contains(name);
    }

    StoredCluster cluster() {
        return reader.cluster();
    }

    /** The index of the last log entry that was applied. */
    long index() {
        return number("meta", "consistent_index");
    }

    /** The revision of the last finished compaction; 0 if there was none. */
    long compacted() {
        return number("meta", "finishedCompactRev");
    }

    /** Every later revision must exist. */
    long horizon() {
        return Math.max(1, Math.max(compacted(), number("meta", "scheduledCompactRev")));
    }

    /** Rises with each change of a user or a role. */
    long accessRevision() {
        return number("auth", "authRevision");
    }

    private long number(String bucket, String key) {
        return bucket(bucket)
                .map(entries -> entries.getOrDefault(Bytes.of(key), new byte[0]))
                .filter(value -> value.length >= Long.BYTES)
                .map(value -> ByteBuffer.wrap(value).getLong())
                .filter(number -> number > 0 && number < FoundChange.HIGHEST_REVISION)
                .orElse(0L);
    }

    boolean hasLease(long id) {
        return bucket("lease")
                .filter(leases -> leases.containsKey(leaseKey(id)))
                .isPresent();
    }

    static Bytes leaseKey(long id) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
    }
}

package dev.quorate.format.datadir;

import static dev.quorate.format.datadir.HostFileChannel.BLOCK;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a host's file that have been downloaded. Whenever the file is opened, one command compares their checksums with the file, so
 * a reader never sees older bytes than it would without this copy.
 *
 * <p>That command goes through the file in order, and sends small parts that have changed. The meta pages of a database are therefore never
 * newer than the pages that they refer to.
 */
final class HostFileCopy {

    private static final ShellScript COMPARE = ShellScript.file("compare-file", "compare a file with its copy");

    /** Each is an argument of that command. */
    private static final int MAX_PARTS = 400;

    /** The beginning of a file, and the end of a log, change most often. The script sends parts of this size. */
    private static final int SMALL_PART = 2 * BLOCK;

    private static final int PARTS_OF_WHOLE = 8;
    private static final int MAX_LOADED = 16 * BLOCK;

    private final KeptDownloads kept;
    private final Path file;
    private final NavigableMap<Long, Part> parts = new TreeMap<>();

    /** Held while the file is open, so that a second reader waits for the download of the first. */
    private final ReentrantLock reading = new ReentrantLock();

    /** The downloads that have begun while the file is open, by their start. */
    private final Map<Long, Pending<byte[]>> ahead = new HashMap<>();

    private Optional<Long> lastSize = Optional.empty();
    private volatile List<Part> atClose = List.of();

    /** The size of the downloads during {@link #readAhead}; otherwise 0. */
    private int stretch;

    /** @param stored its position in the {@link KeptDownloads} */
    private record Part(long start, int length, String sha256, long stored) {

        static final Part UNKNOWN_BEGINNING = new Part(0, SMALL_PART, "", 0);

        long end() {
            return start + length;
        }

        String argument() {
            return start / BLOCK + ":" + Math.ceilDiv(length, BLOCK) + ":" + sha256;
        }
    }

    HostFileCopy(KeptDownloads kept, Path file) {
        this.kept = kept;
        this.file = file;
    }

    /** The calling thread must close the result. Empty if the comparison has failed, for example because the file is missing. */
    Optional<HostFileChannel> open(Host host) throws InterruptedException {
        return open(host, false);
    }

    /** Like {@link #open(Host)}, but relies on the last comparison if there was one. */
    Optional<HostFileChannel> reopen(Host host) throws InterruptedException {
        return open(host, true);
    }

    private Optional<HostFileChannel> open(Host host, boolean asLastRead) throws InterruptedException {
        reading.lockInterruptibly();
        Optional<Long> size = Optional.empty();
        try {
            size = asLastRead && lastSize.isPresent() ? lastSize : compare(host);
            return size.map(found ->
                    HostFileChannel.of(host, file, found, (start, length) -> read(host, start, length), this::close));
        } finally {
            lastSize = size;
            if (size.isEmpty()) {
                reading.unlock();
            }
        }
    }

    private void close() {
        ahead.values().forEach(Pending::close);
        ahead.clear();
        atClose = List.copyOf(parts.values());
        stretch = 0;
        reading.unlock();
    }

    /** A copy of {@code other} that begins with these parts, in case that file is a link to this one or was made from it. */
    HostFileCopy guessFor(Path other) {
        var guess = new HostFileCopy(kept, other);
        atClose.forEach(part -> guess.parts.put(part.start(), part));
        guess.atClose = atClose;
        return guess;
    }

    /** How many bytes it had when it was last used. */
    long size() {
        return atClose.stream().mapToLong(Part::length).sum();
    }

    /** The position of the first byte that it lacks. The file must be open. */
    long firstGap() {
        long end = 0;
        for (Part part = parts.get(end); part != null; part = parts.get(end)) {
            end = part.end();
        }
        return end;
    }

    /** Until the file is closed, downloads large parts around each block that is read. A part that changes is downloaded again as a whole. */
    void readAhead(long length) {
        if (reading.isHeldByCurrentThread()) {
            stretch =
                    BLOCK * Math.clamp(length / BLOCK / PARTS_OF_WHOLE, MAX_LOADED / BLOCK, HostFileChannel.MAX_BLOCKS);
        }
    }

    /** Drops or replaces the parts that have changed, and returns the size of the file. */
    private Optional<Long> compare(Host host) throws InterruptedException {
        List<Part> asked = parts.containsKey(0L) ? List.copyOf(parts.values()) : List.of(Part.UNKNOWN_BEGINNING);
        List<String> fields = ask(host, asked);
        if (fields.size() != asked.size() + 2 || !fields.getFirst().matches("\\d{1,18}")) {
            return Optional.empty();
        }
        parts.clear();
        for (int each = 0; each < asked.size(); each++) {
            String field = fields.get(each + 1);
            long start = asked.get(each).start();
            if (field.equals("=")) {
                parts.put(start, asked.get(each));
            } else if (field.startsWith("+")) {
                keep(start, field.getBytes(StandardCharsets.ISO_8859_1), 1, field.length() - 1);
            }
        }
        if (!parts.containsKey(0L)) { // it will be read later, and may then be newer than the others
            parts.clear();
        }
        return Optional.of(Long.parseLong(fields.getFirst()));
    }

    private List<String> ask(Host host, List<Part> asked) throws InterruptedException {
        String mark = UUID.randomUUID().toString();
        Stream<Object> arguments = Stream.concat(
                Stream.of(file, mark, host.isDistant() ? "gzip" : "cat"),
                asked.stream().map(Part::argument));
        CommandResult result = host.run(COMPARE.reads(arguments.toArray())
                .called("read " + file)
                .within(HostFileChannel.MAX_DOWNLOAD_TIME)
                .unremembered());
        if (!result.succeeded()) {
            return List.of();
        }
        byte[] reply = HostFileChannel.decompressed(result.output()).orElse(result.output());
        return List.of(Pattern.compile(mark).split(new String(reply, StandardCharsets.ISO_8859_1), -1));
    }

    private byte[] read(Host host, long start, int length) throws InterruptedException {
        if (stretch > 0 && endBefore(start) <= start) {
            long from = Math.max(start - start % stretch, Math.ceilDiv(endBefore(start), BLOCK) * BLOCK);
            download(host, from, (int) (stretch - from % stretch));
            stretch = start < endBefore(start) ? stretch : 0; // what cannot be kept would be downloaded over and over
        }
        Map.Entry<Long, Part> before = parts.floorEntry(start);
        if (before != null && start < before.getValue().end()) {
            Part part = before.getValue();
            int available = (int) Math.min(part.end() - start, Math.min(length, MAX_LOADED));
            Optional<byte[]> known = kept.load(part.stored() + start - part.start(), available);
            if (known.isPresent()) {
                return known.get();
            }
            parts.remove(part.start());
        }
        return download(host, start, length);
    }

    /** The end of the last part that begins at or before {@code position}. */
    private long endBefore(long position) {
        Map.Entry<Long, Part> before = parts.floorEntry(position);
        return before == null ? 0 : before.getValue().end();
    }

    /** Stops at the next part. */
    private byte[] download(Host host, long start, int length) throws InterruptedException {
        Long next = parts.higherKey(start);
        Optional<Pending<byte[]>> begun = Optional.ofNullable(ahead.remove(start));
        if (next == null
                && length >= MAX_LOADED
                && host.isDistant()
                && isLog()
                && start + length < lastSize.orElse(0L)) {
            // A log is read in order, and the link would be idle between two requests.
            int more = Math.min(2 * length, HostFileChannel.MAX_BLOCKS * BLOCK);
            ahead.put(
                    start + length, Pending.of(true, () -> HostFileChannel.download(host, file, start + length, more)));
        }
        byte[] bytes = begun.isPresent() && next == null
                ? begun.get().get()
                : HostFileChannel.download(
                        host, file, start, next == null ? length : (int) Math.min(length, next - start));
        keep(start, bytes);
        return bytes;
    }

    private boolean isLog() {
        return LogReader.isLogFile(String.valueOf(file.getFileName()));
    }

    /** A log grows into the zeros at its end. The place where it does so is a part of its own, and the other zeros are not kept. */
    private void keep(long start, byte[] bytes) {
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        if (bytes.length - used < Long.BYTES || !isLog()) {
            keep(start, bytes, 0, bytes.length);
        } else if (used > 0) {
            int complete = used / BLOCK * BLOCK;
            keep(start, bytes, 0, complete);
            keep(start + complete, bytes, complete, Math.min(SMALL_PART, bytes.length - complete));
        }
    }

    private void keep(long start, byte[] bytes, int offset, int length) {
        if (length == 0 || parts.size() >= MAX_PARTS) {
            return;
        }
        kept.store(bytes, offset, length).ifPresent(stored -> {
            MessageDigest digest = Sha256.digest();
            digest.update(bytes, offset, length);
            parts.put(start, new Part(start, length, HexFormat.of().formatHex(digest.digest()), stored));
        });
    }
}

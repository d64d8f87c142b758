package dev.quorate.session.audit;

import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Appends entries to a file that only its owner can read. Several consoles can share the file. It is opened for each
 * entry, so that all of them notice when it is full and has become one of the {@link RotatedFiles}. The {@link ChainHead}
 * carries the hash chain over to the next file.
 *
 * <p>Nothing is read or written through a channel, which an interrupted thread cannot use. So interrupted commands are
 * recorded too.
 */
public final class AuditLog {

    /** A file lock belongs to the whole process, so threads need a lock of their own. */
    private static final Object THREADS = new Object();

    private static final Polling OTHER_CONSOLES =
            new Polling(Sleeper.real(), Duration.ofSeconds(3), Duration.ofMillis(1));

    private static final long FULL_SIZE = 16 << 20;

    private final Path file;
    private final long fullSize;
    private boolean waitedInVain;

    public AuditLog(Path file) {
        this(file, FULL_SIZE);
    }

    /** @param fullSize in bytes; a file that has reached it is rotated */
    AuditLog(Path file, long fullSize) {
        this.file = file;
        this.fullSize = fullSize;
    }

    /** @throws IOException if the entry cannot be written */
    void record(AuditEntry entry) throws IOException {
        synchronized (THREADS) {
            try (RandomAccessFile head = openHead()) {
                boolean locked = lock(head);
                ChainHead written = append(entry, ChainHead.read(head));
                written.write(head);
                if (locked && written.size() >= fullSize) {
                    rotate(written, head);
                }
            }
        }
    }

    private ChainHead append(AuditEntry entry, ChainHead head) throws IOException {
        try (OutputStream log = openLog()) {
            String end = end();
            ChainedLine line = ChainedLine.after(previousHash(head, end), entry);
            if (!end.isEmpty() && !end.endsWith("\n")) {
                log.write('\n');
            }
            log.write(line.bytes());
            return new ChainHead(Files.size(file), line.hash());
        }
    }

    /**
     * The head gets the size 0 first, which fits both the full file and the next one, so a kill at any point leaves the chain
     * intact. A log that is a link or cannot be renamed (chattr +a) was set up so on purpose, and keeps growing.
     */
    private void rotate(ChainHead written, RandomAccessFile head) throws IOException {
        if (Files.isSymbolicLink(file)) {
            return;
        }
        new ChainHead(0, written.hash()).write(head);
        try {
            new RotatedFiles(file).add();
        } catch (IOException e) {
            written.write(head);
        }
        PrivateFiles.create(file);
    }

    /** @throws IOException if the log cannot be opened for writing */
    void prepare() throws IOException {
        synchronized (THREADS) {
            openLog().close();
            openHead().close();
        }
    }

    RecentFailures failures() {
        return new RecentFailures(file);
    }

    /** Whether the directory of the log exists. */
    boolean hasDirectory() {
        return Files.isDirectory(file.resolveSibling("."));
    }

    /** If the log has become shorter, continues after the line that was removed, so that the gap stays visible. */
    private String previousHash(ChainHead head, String end) throws IOException {
        boolean shortened = Files.size(file) < head.size();
        return shortened || end.isEmpty()
                ? head.hash()
                : ChainedLine.parse(end.stripTrailing()).hash();
    }

    /** The last bytes of the log, enough to contain the hash of its last line. */
    private String end() throws IOException {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            byte[] end = new byte[(int) Math.min(log.length(), ChainedLine.ENDING + 1)];
            log.seek(log.length() - end.length);
            log.readFully(end);
            return new String(end, StandardCharsets.ISO_8859_1);
        }
    }

    /**
     * Locks {@code head} until it is closed. Continues without the lock after a while: a suspended console must not block
     * the one that repairs a cluster. Returns whether this console is the only one that writes.
     */
    private boolean lock(RandomAccessFile head) {
        boolean interrupted = Thread.interrupted();
        try {
            waitedInVain = waitedInVain ? !mayWrite(head) : !OTHER_CONSOLES.until(() -> mayWrite(head));
            return !waitedInVain;
        } catch (InterruptedException e) {
            interrupted = true;
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static boolean mayWrite(RandomAccessFile head) {
        try {
            return head.getChannel().tryLock() != null;
        } catch (IOException e) {
            // The file system has no locks.
            return true;
        }
    }

    private OutputStream openLog() throws IOException {
        PrivateFiles.create(file);
        return new FileOutputStream(file.toFile(), true);
    }

    private RandomAccessFile openHead() throws IOException {
        Path head = ChainHead.fileOf(file);
        PrivateFiles.create(head);
        return new RandomAccessFile(head.toFile(), "rw");
    }
}

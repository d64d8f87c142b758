package dev.quorate.backup.agent;

import dev.quorate.backup.destination.ChangeFileName;
import dev.quorate.base.failure.Interruption;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.ChangeFrames;
import dev.quorate.format.changes.ChangeHeader;
import java.io.ByteArrayOutputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Function;

/** Writes batches to the change files of a series. A file that an earlier run has left is never written to again. */
final class ChangeFileWriter {

    private static final long LARGEST_FILE = 4 << 20;
    private static final Duration MAX_FILE_TIME = Duration.ofMinutes(5);

    private final DestinationWriter target;
    private final Function<ChangeFileName, ChangeHeader> headers;
    private final Clock clock;

    /** Bytes that belong at {@link #size}, and that an interrupted write may not have saved. */
    private final ByteArrayOutputStream unsaved = new ByteArrayOutputStream();

    private ChangeFileName file;
    private boolean begun;
    private long size;
    private long revision;

    /** @param last the series, the number of its last file or 0, and the last revision that is saved */
    ChangeFileWriter(
            DestinationWriter target,
            ChangeFileName last,
            Function<ChangeFileName, ChangeHeader> headers,
            Clock clock) {
        this.target = target;
        this.headers = headers;
        this.clock = clock;
        this.file = last;
        this.revision = last.after();
    }

    /** Returns whether a file was completed. It names the next one only when that exists, so that its absence is a loss. */
    boolean write(ChangeBatch batch) throws InterruptedException {
        ChangeFileName former = file;
        long formerSize = size;
        boolean full = begun
                && (size >= LARGEST_FILE || file.begun().plus(MAX_FILE_TIME).isBefore(clock.instant()));
        if (full || !begun) {
            begin(batch);
        }
        add(batch);
        target.append(file, size, unsaved.toByteArray());
        size += unsaved.size();
        unsaved.reset();
        if (full) {
            target.complete(former, formerSize, ChangeFrames.end(file.text()));
        }
        return full;
    }

    /** Like {@link #write}, for callbacks that cannot throw a checked exception. */
    void writeUnchecked(ChangeBatch batch) {
        try {
            write(batch);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Writes the last batch, and that the backup agent was stopped. */
    void stop(ChangeBatch batch) throws InterruptedException {
        if (!begun) {
            begin(batch);
        }
        add(batch);
        unsaved.writeBytes(ChangeFrames.end(""));
        target.complete(file, size, unsaved.toByteArray());
    }

    private void begin(ChangeBatch first) {
        Instant time = first.revisions().isEmpty()
                ? clock.instant()
                : first.revisions().getFirst().seen();
        file = new ChangeFileName(file.series(), file.number() + 1, revision, time.truncatedTo(ChronoUnit.MILLIS));
        begun = true;
        size = 0;
        unsaved.writeBytes(ChangeFrames.beginning(headers.apply(file)));
    }

    private void add(ChangeBatch batch) {
        unsaved.writeBytes(ChangeFrames.batch(batch));
        revision = batch.position().revision();
    }

    ChangeFileName file() {
        return file;
    }

    /** The last revision that has been written. */
    long revision() {
        return revision;
    }
}

package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.base.time.GoDuration;
import dev.quorate.kernel.output.ByteSize;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports every two seconds how far a download is, how fast it runs and how long it will take. A short one reports nothing. */
final class DownloadProgress implements Maintenance.SnapshotSink {

    private static final long INTERVAL = Duration.ofSeconds(2).toNanos();

    private final Maintenance.SnapshotSink sink;
    private final Consumer<String> note;
    private final LongSupplier nanoTime;
    private long received;
    private long started;
    private long reported;

    DownloadProgress(Maintenance.SnapshotSink sink, Consumer<String> note, LongSupplier nanoTime) {
        this.sink = sink;
        this.note = note;
        this.nanoTime = nanoTime;
    }

    @Override
    public void accept(ByteBuffer part, long remaining) throws IOException {
        long now = nanoTime.getAsLong();
        if (received == 0) {
            started = now;
            reported = now;
        }
        received += part.remaining();
        sink.accept(part, remaining);
        if (remaining > 0 && now - reported >= INTERVAL) {
            reported = now;
            note.accept(text(remaining, received * 1e9 / (now - started)));
        }
    }

    private String text(long remaining, double bytesPerSecond) {
        Duration left = Duration.ofSeconds((int) Math.ceil(remaining / bytesPerSecond));
        return "%s of %s, %s/s, %s left"
                .formatted(
                        ByteSize.text(received),
                        ByteSize.text(received + remaining),
                        ByteSize.text((long) bytesPerSecond),
                        GoDuration.brief(left));
    }
}

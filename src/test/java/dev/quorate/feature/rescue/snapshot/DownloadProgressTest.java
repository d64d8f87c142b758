package dev.quorate.feature.rescue.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DownloadProgressTest {

    @Test
    void reportsRateAndTimeLeftEveryTwoSecondsButNotAtTheEnd() throws IOException {
        List<String> notes = new ArrayList<>();
        AtomicLong time = new AtomicLong(77);
        var progress = new DownloadProgress(
                (part, _) -> part.position(part.limit()), notes::add, () -> time.getAndAdd(1_000_000_000));

        for (long remaining = 120_000; remaining >= 0; remaining -= 20_000) {
            progress.accept(ByteBuffer.allocate(20_000), remaining);
        }

        assertThat(notes).containsExactly("60 kB of 140 kB, 30 kB/s, 3s left", "100 kB of 140 kB, 25 kB/s, 2s left");
    }
}

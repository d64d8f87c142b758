package dev.quorate.console.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class ClosableActionTest {

    private final AtomicInteger done = new AtomicInteger();

    @Test
    void nothingIsDoneOnceItIsClosed() {
        ClosableAction repaint = new ClosableAction(done::incrementAndGet);

        repaint.run();
        repaint.close();
        repaint.run();

        assertThat(done).hasValue(1);
    }

    @Test
    void closingWaitsForWhoIsAtIt() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        ClosableAction repaint = new ClosableAction(() -> {
            begun.countDown();
            awaitUninterruptibly(goOn);
            done.incrementAndGet();
        });
        Thread painter = Thread.ofVirtual().start(repaint);
        begun.await();
        Thread closer = Thread.ofVirtual().start(repaint::close);

        boolean closedTooEarly = closer.join(java.time.Duration.ofMillis(50));
        goOn.countDown();
        closer.join();
        painter.join();

        assertThat(closedTooEarly).isFalse();
        assertThat(done).hasValue(1);
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}

package dev.quorate.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class ParallelWorkTest {

    private static final List<Integer> ITEMS = IntStream.range(0, 20).boxed().toList();

    @Test
    void givesTheResultsInTheOrderOfTheItemsAndKeepsToItsWidth() throws Exception {
        AtomicInteger atOnce = new AtomicInteger();
        AtomicInteger max = new AtomicInteger();

        List<Integer> doubled = new ParallelWork(3).all(ITEMS, item -> {
            max.accumulateAndGet(atOnce.incrementAndGet(), Math::max);
            Thread.onSpinWait();
            atOnce.decrementAndGet();
            return item * 2;
        });

        assertThat(doubled).isEqualTo(ITEMS.stream().map(item -> item * 2).toList());
        assertThat(max.get()).isBetween(1, 3);
    }

    @Test
    void throwsAFailureAfterAllHaveEnded() {
        AtomicInteger ended = new AtomicInteger();

        assertThatThrownBy(() -> new ParallelWork(2).all(ITEMS, item -> {
                    ended.incrementAndGet();
                    if (item == 3) {
                        throw new IllegalArgumentException("three");
                    }
                    return item;
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("three");
        assertThat(ended).hasValue(ITEMS.size());
    }

    @Test
    void anInterruptedCallerDoesNotWaitForWorkThatIgnoresIt() {
        CountDownLatch end = new CountDownLatch(1);
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> new ParallelWork(2, Duration.ofMillis(50)).all(ITEMS, _ -> {
                    while (end.getCount() > 0) {
                        Thread.onSpinWait();
                    }
                    return "";
                }))
                .isInstanceOf(InterruptedException.class);

        end.countDown();
    }
}

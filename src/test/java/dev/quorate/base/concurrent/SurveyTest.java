package dev.quorate.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class SurveyTest {

    private final CountDownLatch answer = new CountDownLatch(1);
    private final CompletableFuture<Survey> seen = new CompletableFuture<>();

    private boolean awaitAnswer() throws InterruptedException {
        seen.complete(Survey.current().orElseThrow());
        answer.await();
        return true;
    }

    private static boolean survey(List<Pending.Work<?>> queries) throws InterruptedException {
        Survey.of(queries);
        return true;
    }

    @Test
    void computesUntilTheQueriesOfAnInnerSurveyWaitToo() throws Exception {
        var busy = new AtomicBoolean(true);
        var begun = new CountDownLatch(1);
        Pending.Work<?> slow = () -> {
            begun.countDown();
            while (busy.get()) {
                Thread.onSpinWait();
            }
            return awaitAnswer();
        };
        try (var _ = Pending.of(true, () -> survey(List.of(this::awaitAnswer, () -> survey(List.of(slow)))))) {
            begun.await();
            Survey outer = seen.get();
            boolean whileBusy = outer.isComputing();
            busy.set(false);

            assertThat(whileBusy).isTrue();
            Waits.await("all queries to wait").until(() -> !outer.isComputing());
        }
    }

    @Test
    void doesNotWaitForAReadThatHangs() throws Exception {
        Survey.within(Duration.ofMillis(50), List.<Pending.Work<?>>of(this::awaitAnswer));

        assertThat(answer.getCount()).isOne();
        assertThat(Survey.current()).isEmpty();
    }
}

package dev.quorate.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RollbackTest {

    private final List<Boolean> interrupted = new CopyOnWriteArrayList<>();

    @Test
    void isNotAffectedByAnInterruptionOfItsCaller() {
        Thread caller = Thread.currentThread();

        new Rollback(() -> {
                    caller.interrupt();
                    interrupted.add(Thread.interrupted());
                })
                .close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(interrupted).containsExactly(false);
    }

    @Test
    void passesOnTheFailureOfItsAction() {
        var failure = new IllegalStateException();

        assertThatThrownBy(new Rollback(() -> {
                    throw failure;
                })::close)
                .isSameAs(failure);
    }
}

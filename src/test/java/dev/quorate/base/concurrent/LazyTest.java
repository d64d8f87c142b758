package dev.quorate.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LazyTest {

    private final List<String> made = new ArrayList<>();
    private final Lazy<String> lazy = new Lazy<>(this::make);

    private String make() {
        made.add("one");
        return "one of " + made.size();
    }

    @Test
    void makesItOnceAndNotBeforeItIsAskedFor() throws InterruptedException {
        assertThat(made).isEmpty();

        List<String> all =
                new ParallelWork(8).all(IntStream.range(0, 64).boxed().toList(), _ -> lazy.get());

        assertThat(all).containsOnly("one of 1");
        assertThat(made).hasSize(1);
    }

    @Test
    void actsOnlyOnWhatWasMade() {
        List<String> closed = new ArrayList<>();
        lazy.ifMade(closed::add);
        assertThat(closed).isEmpty();

        String value = lazy.get();
        lazy.ifMade(closed::add);

        assertThat(closed).containsExactly(value);
        assertThat(made).hasSize(1);
    }

    @Test
    void triesAgainAfterAFailure() {
        List<String> tries = new ArrayList<>();
        Lazy<String> failing = new Lazy<>(() -> {
            tries.add("try");
            if (tries.size() == 1) {
                throw new IllegalStateException("not yet");
            }
            return "made";
        });

        assertThatThrownBy(failing::get).hasMessage("not yet");
        assertThat(failing.get()).isEqualTo("made");
    }
}

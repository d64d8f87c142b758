package dev.quorate.cluster.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.testing.FakeCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatabaseWaitTest {

    private final FakeCluster idle =
            new FakeCluster("http://e1").member(1, "etcd1", "http://e1").answering("http://e1", 1, 1, 100);
    private final Polling polling = new Polling(new PassingTime(), Duration.ofSeconds(30), Duration.ofSeconds(1));

    @Test
    void aNewMemberGetsTheEntryThatItNeedsAfterTheDatabase() throws Exception {
        assertThat(DatabaseWait.toReceive(idle, polling).until(idle::hasNewEntry))
                .isTrue();
    }

    @Test
    void aMemberThatReturnsGetsItToo() throws Exception {
        assertThat(DatabaseWait.toReturn(List.of(), idle, polling).until(idle::hasNewEntry))
                .isTrue();
    }

    @Test
    void aShortWaitAddsNoEntry() throws Exception {
        DatabaseWait.toReturn(
                        List.of(), idle, new Polling(new PassingTime(), Duration.ofSeconds(2), Duration.ofSeconds(1)))
                .until(() -> false);

        assertThat(idle.hasNewEntry()).isFalse();
    }

    private static final class PassingTime implements Sleeper {
        private long now;

        @Override
        public void sleep(Duration duration) {
            now += duration.toNanos();
        }

        @Override
        public long nanoTime() {
            return now;
        }
    }
}

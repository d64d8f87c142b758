package dev.quorate.feature.admin.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class JournalMergerTest {

    private static final LogEntry LATER = entry("etcd2", 2);
    private static final LogEntry EARLIER = entry("etcd1", 1);

    @Test
    void handsOnInTheOrderOfTimeWhatIsLeftWhenTheSourceFails() {
        List<LogEntry> handed = new ArrayList<>();
        JournalMerger merging = new JournalMerger(handed::addAll);

        assertThatThrownBy(() -> merging.during(() -> {
                    merging.add(List.of(LATER, EARLIER));
                    throw new IllegalStateException("the host is gone");
                }))
                .hasMessage("the host is gone");

        assertThat(handed).containsExactly(EARLIER, LATER);
    }

    @Test
    void endsTheSourceWhenNobodyTakesTheEntriesAnyMore() {
        JournalMerger merging = new JournalMerger(_ -> {
            throw new IllegalStateException("broken pipe");
        });

        assertThatThrownBy(() -> merging.during(() -> {
                    merging.add(List.of(EARLIER));
                    new CountDownLatch(1).await();
                    return null;
                }))
                .hasMessage("broken pipe");
    }

    private static LogEntry entry(String host, int second) {
        return new LogEntry("2026-11-20T13:46:0" + second + ".000000", host, "hello");
    }
}

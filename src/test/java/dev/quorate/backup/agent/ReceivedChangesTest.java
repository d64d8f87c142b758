package dev.quorate.backup.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.adapter.etcd.WatchResponse;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.testing.MovableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReceivedChangesTest {

    private static final long CLUSTER = 7;
    private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

    private final MovableClock clock = new MovableClock(START);
    private final ReceivedChanges received =
            new ReceivedChanges(CLUSTER, new BackupPosition(5, START, BackupPosition.UNKNOWN, 0), clock);

    @Test
    void holdsBackATransactionUntilItsLastFragmentHasCome() {
        received.accept(answer(true, 6, 7));
        ChangeBatch first = received.take(0, Map.of());
        received.accept(answer(false, 7));

        assertThat(first.position().revision()).isEqualTo(6);
        assertThat(received.take(0, Map.of()).revisions())
                .singleElement()
                .satisfies(whole -> assertThat(whole.events()).hasSize(2));
    }

    @Test
    void isCompleteOnlyWhenTheWatchHasReachedTheRevisionThatWasRead() {
        received.confirm(header(CLUSTER, 7), START.plusSeconds(9), 5);
        received.accept(answer(false, 6));
        assertThat(received.take(0, Map.of()).position().complete()).isEqualTo(START);

        received.accept(answer(false, 7));

        assertThat(received.take(0, Map.of()).position().complete()).isEqualTo(START.plusSeconds(9));
    }

    @Test
    void findsEachKindOfGap() {
        assertThatThrownBy(() -> received.accept(answer(false, 7)))
                .isInstanceOf(GapException.class)
                .hasMessage("etcd did not report revision 6");
        assertThatThrownBy(() -> received.confirm(header(8, 9), START, 5))
                .isInstanceOf(GapException.class)
                .hasMessage("the cluster ID changed from 7 to 8");
        assertThatThrownBy(() -> received.confirm(header(CLUSTER, 4), START, 5))
                .isInstanceOf(GapException.class)
                .hasMessageContaining("went back");
    }

    @Test
    void givesUpAWatchThatStaysSilentWhileTheRevisionRises() {
        received.confirm(header(CLUSTER, 6), START, 5);

        assertThatThrownBy(() -> received.confirm(header(CLUSTER, 9), START.plusSeconds(21), 5))
                .hasMessage("the watch has delivered nothing since revision 5");
    }

    @Test
    void waitsForALargeRevisionAsLongAsItsFragmentsArrive() {
        received.confirm(header(CLUSTER, 6), START, 5);
        clock.advance(Duration.ofSeconds(15));
        received.accept(answer(true, 6));

        received.confirm(header(CLUSTER, 6), START.plusSeconds(21), 5);

        assertThat(received.hasStalled()).isFalse();
    }

    private static ResponseHeader header(long cluster, long revision) {
        return new ResponseHeader(cluster, 1, revision, 2);
    }

    private static WatchResponse answer(boolean fragment, long... revisions) {
        List<WatchEvent> events = LongStream.of(revisions)
                .mapToObj(revision -> new KeyValue(Bytes.of("key"), Bytes.of("value"), 2, revision, 1, 0))
                .map(key -> new WatchEvent(WatchEvent.Type.PUT, key, Optional.empty()))
                .toList();
        return new WatchResponse(header(CLUSTER, 9), events, false, false, 0, "", fragment);
    }
}

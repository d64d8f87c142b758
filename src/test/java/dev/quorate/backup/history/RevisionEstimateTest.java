package dev.quorate.backup.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevisionEstimateTest {

    private static final RevisionBounds PRESENT = RevisionBounds.newest(second(10_000), 90);

    @Test
    void neverTakesARevisionThatMayHaveBeenSeenAfterTheTime() {
        var sightings = List.of(RevisionBounds.inSecond(second(100), 10), RevisionBounds.inSecond(second(400), 20));

        RevisionEstimate withinTheSecond = RevisionEstimate.of(second(400).plusMillis(500), sightings, PRESENT);

        assertThat(withinTheSecond.revision()).isEqualTo(10);
        assertThat(withinTheSecond.refusal(""))
                .hasMessageStartingWith("cannot determine whether revisions 11 to 90 were written before");
        assertThat(RevisionEstimate.of(second(401), sightings, PRESENT).revision())
                .isEqualTo(20);
    }

    @Test
    void isExactBetweenTwoSightingsOfTheSameRevision() {
        var sightings = List.of(RevisionBounds.inSecond(second(100), 10), RevisionBounds.inSecond(second(400), 10));

        assertThat(RevisionEstimate.of(second(200), sightings, PRESENT).text()).endsWith(": revision 10 (exact)");
    }

    @Test
    void refusesARevisionThatTheClusterHasLostEvenIfItHasReachedThatNumberAgain() {
        var sightings = List.of(RevisionBounds.inSecond(second(100), 50), RevisionBounds.inSecond(second(5000), 3));

        assertThatThrownBy(() -> RevisionEstimate.of(second(200), sightings, PRESENT))
                .hasMessageContainingAll("had revision 50", "has lost that revision since");
    }

    private static Instant second(long number) {
        return Instant.ofEpochSecond(number);
    }
}

package dev.quorate.feature.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Location;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShortReportTest {

    private static final List<CheckOutcome> OUTCOMES = List.of(
            outcome("no-space", Finding.blocker("out of space", "space recover")),
            outcome("almost-full", Finding.blocker("almost full", "recover")),
            outcome("quota", at("a", Finding.blocker("full", "")), at("b", Finding.blocker("full", ""))),
            outcome("empty-start", at("a", Finding.warning("risk", "")), at("b", Finding.warning("risk", ""))));

    @Test
    void showsOneFindingForAFullDatabase() {
        ShortReport report = report(ClusterCondition.NO_SPACE, OUTCOMES, Set.of());

        assertThat(report.entries()).extracting(DoctorReport.Entry::id).containsExactly("no-space");
        assertThat(report.omitted())
                .contains("Not shown: consequences (almost-full, quota) and standing warnings (empty-start)."
                        + " To see them, add --full.");
    }

    @Test
    void hidesNoBlockerBehindAMutedOne() {
        assertThat(report(ClusterCondition.NO_SPACE, OUTCOMES, Set.of("no-space", "almost-full"))
                        .entries())
                .extracting(entry -> entry.finding().toString())
                .containsExactly("a, b: full");
    }

    @Test
    void showsStandingWarningsOnceIfThereIsNoIncident() {
        ShortReport report = report(ClusterCondition.HEALTHY, OUTCOMES.subList(3, 4), Set.of());

        assertThat(report.entries())
                .extracting(entry -> entry.finding().toString())
                .containsExactly("a, b: risk");
        assertThat(report.omitted()).isEmpty();
    }

    private static ShortReport report(ClusterCondition condition, List<CheckOutcome> outcomes, Set<String> muted) {
        return new ShortReport(new DoctorReport(Diagnosis.of(condition), outcomes, muted));
    }

    private static Finding at(String member, Finding finding) {
        return finding.at(new Location.Named(member));
    }

    private static CheckOutcome outcome(String id, Finding... findings) {
        return new CheckOutcome(id, "topic", List.of(findings), List.of());
    }
}

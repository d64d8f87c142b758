package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.journal.LastSnapshot;
import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.audit.AuditEvent.Kind;
import dev.quorate.session.health.Advice;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecondAttemptTest {

    private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");

    private final List<AuditEntry> log = new ArrayList<>();
    private final Assessment stopped =
            new BrokenCluster().serving().serving().stopped(2, 9).assessment();

    @Test
    void rebuildsAMemberThatEndedWhenItWasStarted() {
        failToStart("etcd3 has ended: panic");

        Assessment next = after(stopped);

        assertThat(next.advice())
                .extracting(Advice::command)
                .containsExactly("recover member etcd3 prod", "cluster up prod");
        assertThat(next.reasons().getFirst()).isEqualTo("'cluster up prod' failed 60s ago: etcd3 has ended: panic");
    }

    @Test
    void putsTheCauseFirstUntilSomethingChanges() {
        failToStart("permission denied");
        record(after(stopped).event(), 0);

        assertThat(after(stopped).diagnosis().next())
                .isEqualTo("fix the cause of that failure: check the firewall, then cluster up prod");
        assertThat(after(new BrokenCluster().serving().stopped(2, 9).serving().assessment())
                        .diagnosis()
                        .next())
                .isEqualTo("cluster up prod");
    }

    @Test
    void neverMovesUpAnAlternativeThatLosesData() {
        Assessment lost = new BrokenCluster()
                .stopped(2, 9)
                .withoutData()
                .withoutData()
                .saved(new LastSnapshot(Path.of("old.db"), Instant.EPOCH, 1))
                .assessment();
        record(AuditEvent.of(Kind.CHANGE, "recover force-new-cluster --yes", List.of()), 1);

        assertThat(after(lost).advice())
                .extracting(Advice::command)
                .containsExactly("", "recover force-new-cluster prod", "recover restore old.db prod");
    }

    @ParameterizedTest
    @CsvSource({"cluster up, 0", "cluster up, 5", "cluster up --typo, 128", "cluster restart, 1", "cluster up other, 1"
    })
    void countsNoLineThatWasNotTriedOrIsAnother(String line, int status) {
        record(AuditEvent.of(Kind.CHANGE, line, List.of()), status);

        assertThat(after(stopped)).isSameAs(stopped);
    }

    @Test
    void doesNotAdviseToWaitForMembersThatHaveHadTheTime() {
        Assessment busy = new BrokenCluster().unanswering().assessment();

        assertThat(LostQuorum.afterWaiting(busy, Duration.ofSeconds(29))).isEqualTo(busy);
        assertThat(LostQuorum.afterWaiting(busy, Duration.ofSeconds(30))
                        .diagnosis()
                        .next())
                .startsWith("host logs --explain");
    }

    @Test
    void forgetsAFailureAfterAnotherChangeOrAWhile() {
        failToStart("permission denied");
        assertThat(new SecondAttempt(log, NOW.plus(Duration.ofHours(1))).after(stopped))
                .isSameAs(stopped);

        record(AuditEvent.of(Kind.DONE, "recover certificates", List.of()), 0);
        record(AuditEvent.of(Kind.CHANGE, "recover certificates", List.of()), 0);
        assertThat(after(stopped)).isSameAs(stopped);
    }

    private void failToStart(String error) {
        List<String> notes = List.of("error: " + error, "hint: check the firewall, then run 'cluster up' again");
        record(AuditEvent.of(Kind.CHANGE, "cluster up --yes", notes), 1);
    }

    private void record(AuditEvent event, int status) {
        log.add(new AuditEntry(NOW.minusSeconds(60), "ann", "prod", event, status, Duration.ZERO));
    }

    private Assessment after(Assessment found) {
        return new SecondAttempt(log, NOW).after(found);
    }
}

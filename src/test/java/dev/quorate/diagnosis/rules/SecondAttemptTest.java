package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.BindingParser;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.FailedRepair;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.kernel.command.DryRunResult;
import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.audit.AuditEvent.Kind;
import dev.quorate.session.audit.AuditNote;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecondAttemptTest {

    private static final Instant NOW = Instant.parse("2026-12-18T12:00:00Z");

    private final List<AuditEntry> log = new ArrayList<>();
    private final BrokenCluster stopped =
            new BrokenCluster().serving().serving().stopped(2, 9);

    private CommandParser parser;

    @BeforeEach
    void declareCommands(@TempDir Path home) {
        parser = new BindingParser(new Binder(Catalogs.real(home)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--yes cluster up --start-only",
                "cluster up --start-only --yes prod",
                "cluster up 'prod' --start-only"
            })
    void recognizesAFailedCommandInAnySpelling(String line) {
        record(AuditEvent.of(Kind.CHANGE, line, List.of()), 1);

        assertThat(after(stopped).diagnosis().causes()).extracting(Cause::kind).contains(Cause.Kind.REPAIR_FAILED);
    }

    @Test
    void rebuildsAMemberThatEndedWhenItWasStarted() {
        failToStart("etcd3 has ended: panic", AuditNote.CAUSE.of(Refusal.PROCESS_EXITED.name()));

        Assessment next = after(stopped);

        assertThat(next.diagnosis().advice())
                .extracting(Advice::command)
                .containsExactly("recover member etcd3 prod", "cluster up prod --start-only");
        assertThat(next.diagnosis().reasons().getFirst())
                .isEqualTo("'cluster up prod --start-only' failed 60s ago: etcd3 has ended: panic");
    }

    @Test
    void putsTheCauseFirstUntilSomethingChanges() {
        failToStart("permission denied");
        record(after(stopped).event(), 0);

        assertThat(after(stopped).diagnosis().next()).isEqualTo("fix the cause of that failure: check the firewall");
        assertThat(after(stopped).diagnosis().options().all())
                .singleElement()
                .satisfies(option -> assertThat(option.steps())
                        .map(Advice::command)
                        .containsExactly("", "cluster up prod --start-only"));
        assertThat(after(new BrokenCluster().serving().stopped(2, 9).serving())
                        .diagnosis()
                        .next())
                .isEqualTo("cluster up prod --start-only");
    }

    @Test
    void neverMovesUpAnAlternativeThatLosesData() {
        BrokenCluster lost = new BrokenCluster()
                .stopped(2, 9)
                .withoutData()
                .withoutData()
                .saved(new LastSnapshot(Path.of("old.db"), Instant.EPOCH, 1));
        record(AuditEvent.of(Kind.CHANGE, "recover force-new-cluster --yes", List.of()), 1);

        assertThat(after(lost).diagnosis().advice())
                .extracting(Advice::command)
                .containsExactly("", "recover force-new-cluster prod", "recover restore old.db prod");
    }

    @ParameterizedTest
    @CsvSource({
        "cluster up --start-only, 0",
        "cluster up --start-only, 5",
        "cluster up --start-only --typo, 128",
        "cluster up, 1",
        "cluster restart, 1",
        "cluster up other --start-only, 1"
    })
    void countsNoLineThatWasNotTriedOrIsAnother(String line, int status) {
        record(AuditEvent.of(Kind.CHANGE, line, List.of()), status);

        assertThat(after(stopped).diagnosis()).isEqualTo(stopped.diagnosis());
    }

    @Test
    void doesNotAdviseToWaitForMembersThatHaveHadTheTime() {
        BrokenCluster busy = new BrokenCluster().unanswering();

        assertThat(busy.after(Duration.ofSeconds(29)).diagnosis().next())
                .isEqualTo("recover --dial-timeout 30s --command-timeout 30s prod");
        assertThat(busy.after(Duration.ofSeconds(30)).diagnosis().next()).startsWith("host logs --explain");
    }

    @Test
    void forgetsAFailureAfterAnotherChangeOrAWhile() {
        failToStart("permission denied");
        assertThat(FailedRepair.in(log, stopped.evidence(), NOW, parser, List.of()))
                .hasSize(1);
        assertThat(FailedRepair.in(log, stopped.evidence(), NOW.plus(Duration.ofHours(1)), parser, List.of()))
                .isEmpty();

        record(AuditEvent.of(Kind.DONE, "recover certificates", List.of()), 0);
        record(AuditEvent.of(Kind.CHANGE, "recover certificates", List.of()), 0);
        assertThat(after(stopped).diagnosis()).isEqualTo(stopped.diagnosis());
    }

    @Test
    void doesNotReadACrashFromTheWordingOfAnError() {
        failToStart("etcd3 has ended: panic");

        assertThat(after(stopped).diagnosis().steps())
                .extracting(Advice::action)
                .containsExactly(Action.FIX_FAILURE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"exit status 1", "cannot open database: too many open files", "open wal: permission denied"})
    void rebuildsNoMemberWhoseErrorDoesNotPointToItsData(String error) {
        record(
                AuditEvent.of(
                        Kind.CHANGE,
                        "cluster up --start-only",
                        List.of(AuditNote.ERROR.of(error), AuditNote.CAUSE.of(Refusal.PROCESS_EXITED.name()))),
                1);

        Diagnosis next = after(stopped).diagnosis();

        assertThat(next.advice()).extracting(Advice::action).containsExactly(Action.FIND_CAUSE, Action.START_MEMBERS);
        assertThat(next.reasons().getFirst()).endsWith(error);
    }

    @Test
    void doesNotRepeatACommandThatHadNoEffect() {
        record(after(stopped).event(), 0);
        record(AuditEvent.of(Kind.CHANGE, "cluster up --start-only", List.of()), 0);

        assertThat(after(stopped).diagnosis().steps())
                .extracting(Advice::action)
                .containsExactly(Action.FIND_CAUSE);
    }

    @Test
    void repeatsAPlanThatWorkedIfTheFaultReturns() {
        record(after(stopped).event(), 0);
        record(AuditEvent.of(Kind.DONE, "cluster up --start-only", List.of()), 0);
        record(AuditEvent.of(Kind.CHANGE, "cluster up --start-only", List.of()), 0);

        assertThat(after(stopped).diagnosis()).isEqualTo(stopped.diagnosis());
    }

    @Test
    void aCommandThatWasNotConfirmedHasNotFailed() {
        record(
                AuditEvent.of(
                        Kind.CHANGE,
                        "cluster up --start-only",
                        List.of(AuditNote.CAUSE.of(Refusal.NOT_CONFIRMED.name()))),
                1);

        assertThat(after(stopped).diagnosis()).isEqualTo(stopped.diagnosis());
    }

    @Test
    void aUsageErrorIsNoFailedRepair() {
        List<String> notes = List.of("error: the cluster file typo does not exist", "remedy: run cluster init");
        record(AuditEvent.of(Kind.CHANGE, "cluster up --start-only --file typo", notes), 3);

        assertThat(after(stopped).diagnosis()).isEqualTo(stopped.diagnosis());
    }

    @Test
    void aUsageErrorDoesNotHideAnEarlierFailure() {
        failToStart("it failed");
        record(AuditEvent.of(Kind.CHANGE, "cluster up --start-only --password-file typo", List.of()), 6);

        assertThat(after(stopped).diagnosis().next()).endsWith("check the firewall");
    }

    @Test
    void aPauseIsNoFailure() {
        record(AuditEvent.of(Kind.CHANGE, "cluster up", List.of(AuditNote.CAUSE.of(Refusal.PAUSED.name()))), 1);

        assertThat(FailedRepair.in(log, stopped.evidence(), NOW, parser, List.of()))
                .isEmpty();
    }

    @Test
    void theClusterFileIsAppliedOnlyAfterAStartWithoutItHasFailed() {
        BrokenCluster differing = new BrokenCluster().serving().serving().ended("", "etcd's configuration");

        record(AuditEvent.of(Kind.CHANGE, "cluster up", List.of()), 1);
        assertThat(after(differing).diagnosis().next()).isEqualTo("cluster up prod --start-only");

        record(AuditEvent.of(Kind.CHANGE, "cluster up --start-only --user typo", List.of()), 1);
        assertThat(after(differing).diagnosis().advice())
                .extracting(Advice::command)
                .doesNotContain("cluster up prod", "cluster up prod --member etcd3");

        record(AuditEvent.of(Kind.PLAN, "cluster up --start-only", List.of()), 0);
        record(AuditEvent.of(Kind.CHANGE, "cluster up --start-only=true", List.of()), 1);
        assertThat(after(differing).diagnosis().advice())
                .extracting(Advice::command)
                .contains("cluster up prod --member etcd3");
    }

    @Test
    void doesNotPresentAHintToRepeatTheCommandAsItsFix() {
        record(
                AuditEvent.of(
                        Kind.CHANGE,
                        "cluster up --start-only",
                        List.of("error: it failed", "hint: run 'cluster up' again to continue")),
                1);

        assertThat(after(stopped).diagnosis().steps())
                .extracting(Advice::action)
                .containsExactly(Action.FIND_CAUSE);
    }

    @Test
    void forgetsARefusalThatTheDryRunNoLongerFinds() {
        record(
                AuditEvent.of(
                        Kind.CHANGE, "cluster up --start-only", List.of("error: it is read-only", "remedy: mount it")),
                4);
        ClusterEvidence evidence = after(stopped).evidence();
        LocalRecords tried = evidence.records()
                .with(evidence.records().failures(), Map.of("cluster up prod --start-only", DryRunResult.CHANGES));

        assertThat(after(stopped).diagnosis().next()).endsWith("mount it");
        assertThat(DiagnosisRules.assess(evidence.with(tried)).diagnosis()).isEqualTo(stopped.diagnosis());
    }

    private void failToStart(String error, String... more) {
        List<String> notes = new ArrayList<>(List.of("error: " + error, "remedy: check the firewall"));
        notes.addAll(List.of(more));
        record(AuditEvent.of(Kind.CHANGE, "cluster up --start-only --yes", notes), 1);
    }

    private void record(AuditEvent event, int status) {
        log.add(new AuditEntry(NOW.minusSeconds(60), "ann", "prod", event, status, Duration.ZERO));
    }

    private Assessment after(BrokenCluster cluster) {
        ClusterEvidence evidence = cluster.evidence();
        return DiagnosisRules.assess(evidence.with(new LocalRecords(
                NOW,
                List.of(),
                FailedRepair.in(
                        log,
                        evidence,
                        NOW,
                        parser,
                        DiagnosisRules.assess(evidence).commands()),
                false,
                false)));
    }
}

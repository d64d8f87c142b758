package dev.quorate.session.audit;

import dev.quorate.adapter.remote.AuditedHost;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.FailureException;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.audit.AuditEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Records one run of a plan: its start, the steps that change something or fail, their changes to hosts, and its end.
 * Each is written at once, so the log shows how far a console got before it was killed.
 */
public record PlanAudit(Auditor auditor, String cluster, String id) implements PlanListener {

    /** {@code host}, with its changes recorded as part of this plan. */
    public Host audited(Host host) {
        return new AuditedHost(host, new HostChanges(auditor, id), cluster);
    }

    @Override
    public void planStarted(Plan plan) {
        record(new AuditEvent(Kind.PLAN, id, "", HarmlessText.OF_NAMES.of(plan.name()), List.of()), 0, Duration.ZERO);
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        if (outcome.changed() || outcome.failure().isPresent()) {
            Step step = outcome.step();
            record(
                    new AuditEvent(
                            Kind.STEP, id, step.target(), HarmlessText.OF_NAMES.of(step.title()), notes(outcome)),
                    outcome.failure().map(FailureException::exitStatus).orElse(0),
                    outcome.took());
        }
    }

    @Override
    public void planFinished(PlanReport report, Duration took) {
        record(
                new AuditEvent(
                        Kind.DONE,
                        id,
                        "",
                        HarmlessText.OF_NAMES.of(report.plan().name()),
                        List.of()),
                0,
                Duration.ZERO);
    }

    private static List<String> notes(StepOutcome outcome) {
        List<String> notes = new ArrayList<>();
        if (outcome.before() instanceof StepState.Needed needed) {
            notes.add("reason: " + needed.why());
        }
        outcome.failure()
                .ifPresentOrElse(
                        failed -> notes.add("error: " + failed.failure().what()),
                        () -> notes.addAll(outcome.step().notes()));
        return notes;
    }

    private void record(AuditEvent event, int status, Duration took) {
        auditor.recordIfPossible(auditor.clock().instant().minus(took), cluster, event, status);
    }
}

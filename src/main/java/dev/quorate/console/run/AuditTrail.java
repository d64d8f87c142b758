package dev.quorate.console.run;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.view.PlanHash;
import dev.quorate.console.line.HarmlessLine;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.SafeText;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.EndOfInputException;
import dev.quorate.session.Session;
import dev.quorate.session.audit.AuditEvent;
import dev.quorate.session.audit.AuditNote;
import dev.quorate.session.audit.Auditor;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records command lines in the audit log. */
public final class AuditTrail {

    /** The work of a line. */
    interface Work {

        void run() throws Exception;
    }

    /** A line that only reads is not recorded again for this long while it repeats, as under {@code every}. */
    private static final Duration REPETITION = Duration.ofMinutes(1);

    private record Recorded(String cluster, AuditEvent event, int status) {}

    private final Auditor auditor;
    private final HarmlessLine text;
    private @Nullable Recorded last;
    private Instant lastTime = Instant.MIN;
    private boolean complained;

    /** @param text knows the commands */
    public AuditTrail(Auditor auditor, SafeText text) {
        this.auditor = auditor;
        this.text = new HarmlessLine(text.catalog());
    }

    /** Runs {@code work} and records it. Hidden commands that only read, such as completion, are not recorded. */
    void around(ParsedCommand parsed, Session session, Streams.Talk error, Work work) throws Exception {
        Effect effect = parsed.command().effectOf().apply(parsed);
        boolean reads = effect == Effect.READS || session.options().dryRun();
        if (reads && parsed.command().hidden()) {
            work.run();
            return;
        }
        AuditEvent.Kind kind = reads ? AuditEvent.Kind.READ : AuditEvent.Kind.CHANGE;
        String cluster = reads ? session.shownName() : changedCluster(parsed, session);
        Instant start = auditor.clock().instant();
        String shown = text.of(parsed.source());
        if (!reads && effect == Effect.DESTROYS) {
            recordChange(
                    start, new Recorded(cluster, AuditEvent.of(AuditEvent.Kind.START, shown, List.of()), 0), error);
        }
        int status = 1;
        List<String> notes = List.of();
        try {
            work.run();
            status = 0;
        } catch (Exception e) {
            status = ExitStatuses.MAPPER.apply(e).code();
            notes = reads ? List.of() : whyAPlanFailed(parsed, e);
            throw e;
        } finally {
            record(start, new Recorded(cluster, AuditEvent.of(kind, shown, notes), status), error);
        }
    }

    /** Only for commands that run a plan: the errors of others may quote values. */
    private static List<String> whyAPlanFailed(ParsedCommand parsed, Exception thrown) {
        if (thrown instanceof EndOfInputException
                || (thrown instanceof FailureException declined
                        && (declined.failure().refusal() == Refusal.NOT_CONFIRMED
                                || declined.failure().refusal() == Refusal.NOT_ASKED))) {
            return List.of(AuditNote.CAUSE.of(Refusal.NOT_CONFIRMED.name()));
        }
        if (thrown instanceof FailureException paused && paused.failure().refusal() == Refusal.PAUSED) {
            return List.of(AuditNote.CAUSE.of(Refusal.PAUSED.name()));
        }
        if (!(thrown instanceof FailureException failed)
                || !parsed.command().flags().contains(PlanHash.APPROVE)) {
            return List.of();
        }
        Failure failure = failed.failure();
        List<String> notes = new ArrayList<>(List.of(AuditNote.ERROR.of(failure.what())));
        // The failure of a plan wraps that of its step, and adds a hint to run the plan again, which repairs nothing.
        List<Failure> wrapped = Stream.<Throwable>iterate(failed, Objects::nonNull, Throwable::getCause)
                .flatMap(cause -> cause instanceof FailureException step ? Stream.of(step.failure()) : Stream.empty())
                .toList();
        wrapped.stream()
                .skip(wrapped.size() > 1 ? 1 : 0)
                .map(Failure::next)
                .filter(hint -> !hint.isEmpty())
                .findFirst()
                .map(AuditNote::about)
                .ifPresent(notes::addAll);
        boolean exited = wrapped.stream().anyMatch(step -> step.refusal() == Refusal.PROCESS_EXITED);
        if (exited) {
            notes.add(AuditNote.CAUSE.of(Refusal.PROCESS_EXITED.name()));
        }
        return notes;
    }

    private synchronized void record(Instant start, Recorded line, Streams.Talk error) {
        if (line.event().kind() == AuditEvent.Kind.CHANGE) {
            recordChange(start, line, error);
        } else if (start.isBefore(lastTime.plus(REPETITION)) && line.equals(last)) {
            return;
        } else {
            auditor.recordIfPossible(start, line.cluster(), line.event(), line.status());
        }
        last = line;
        lastTime = start;
    }

    private synchronized void recordChange(Instant start, Recorded line, Streams.Talk error) {
        try {
            auditor.record(start, line.cluster(), line.event(), line.status());
        } catch (IOException e) {
            if (!complained) {
                error.line("Warning: the audit log cannot be written: " + e.getMessage());
                complained = true;
            }
        }
    }

    /** The cluster that the line changes, which need not be the one in use. */
    private static String changedCluster(ParsedCommand parsed, Session session) {
        try {
            return parsed.command().changes().apply(parsed) instanceof ChangeTarget.Named(String name)
                    ? name
                    : session.shownName();
        } catch (OperatorException e) {
            // The line names a cluster file that cannot be read, which the command reports.
            return session.shownName();
        }
    }
}

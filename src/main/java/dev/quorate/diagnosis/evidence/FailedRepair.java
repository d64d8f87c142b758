package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.kernel.command.CommandParser;
import dev.quorate.kernel.plan.Obstacles;
import dev.quorate.session.audit.AuditEntry;
import dev.quorate.session.audit.AuditEvent.Kind;
import dev.quorate.session.audit.AuditNote;
import dev.quorate.session.health.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A command that was run a short while ago and may not have helped, according to the audit log, which all consoles of this machine share.
 *
 * @param run its entry, with the error and the hint if it is a command that runs a plan
 * @param advised the advised commands that are the same repair, however it was spelled
 * @param unbegun whether it ended before its plan began
 * @param startOnly whether it only starts members with the files that they have
 */
public record FailedRepair(AuditEntry run, Outcome outcome, List<String> advised, boolean unbegun, boolean startOnly) {

    /** How the command ended. */
    public enum Outcome {
        FAILED,
        /** It reported success without running a plan, and the cluster is as it was before. */
        NO_EFFECT,
        /** It was the last change, and succeeded. That may still not have been enough. */
        COMPLETED
    }

    private static final Duration RECENT = Duration.ofMinutes(30);

    private static final String START_ONLY = "start-only";

    private static final String MEMBER = "member";

    /** Flags that change the repair. Others, such as {@code --yes}, do not make it another command. */
    private static final Set<String> DECISIVE =
            Set.of("from", "without", "host", "hosts", "in-place", "rev", "user", MEMBER, START_ONLY);

    /**
     * The commands whose last run has failed, if nothing has changed the cluster since. The newest comes first.
     *
     * @param log the newest entries, in the order in which they ended
     */
    public static List<FailedRepair> in(
            List<AuditEntry> log, ClusterEvidence evidence, Instant now, CommandParser parser, List<String> advised) {
        Function<AuditEntry, List<String>> same = run -> advised.stream()
                .filter(command -> {
                    Optional<CommandParser.Command> wanted = meaning(parser, command, run);
                    Optional<CommandParser.Command> ran =
                            meaning(parser, run.event().text(), run);
                    return ran.equals(wanted) || ran.equals(wanted.map(FailedRepair::onAllMembers));
                })
                .toList();
        List<AuditEntry> own = log.stream()
                .filter(entry -> entry.cluster().equals(evidence.cluster()))
                .filter(entry -> entry.time().plus(entry.took()).isAfter(now.minus(RECENT)))
                .filter(entry -> !ranOthers(entry, parser))
                .toList();
        List<FailedRepair> failures = new ArrayList<>();
        Set<CommandParser.Command> seen = new HashSet<>();
        for (int i = own.size() - 1; i >= 0; i--) {
            AuditEntry entry = own.get(i);
            if (entry.event().kind() == Kind.DONE && !isPartOfFailure(entry, own)) {
                break;
            }

            if (entry.event().kind() != Kind.CHANGE || isUsageError(entry, own)) {
                continue;
            }
            Optional<CommandParser.Command> command =
                    meaning(parser, entry.event().text(), entry);
            if (command.filter(seen::add).isPresent()
                    && hasFailed(entry)
                    && isUnchanged(own, i, fingerprint(evidence))) {
                boolean startOnly = command.orElseThrow().flags().containsKey(START_ONLY);
                failures.add(
                        new FailedRepair(entry, Outcome.FAILED, same.apply(entry), !beganPlan(entry, own), startOnly));
            }
        }
        lastSuccess(own, fingerprint(evidence), same).ifPresent(failures::add);
        return failures;
    }

    /** The commands that {@code recover --repair} has run have entries of their own. */
    private static boolean ranOthers(AuditEntry entry, CommandParser parser) {
        return entry.event().kind() == Kind.CHANGE
                && parser.parse(entry.event().text())
                        .filter(command -> command.name().equals("recover"))
                        .isPresent();
    }

    /** When a plan was last completed on {@code cluster}. */
    public static Optional<Instant> lastPlan(List<AuditEntry> log, String cluster) {
        return log.reversed().stream()
                .filter(entry ->
                        entry.cluster().equals(cluster) && entry.event().kind() == Kind.DONE)
                .findFirst()
                .map(entry -> entry.time().plus(entry.took()));
    }

    private static Optional<FailedRepair> lastSuccess(
            List<AuditEntry> log, String fingerprint, Function<AuditEntry, List<String>> same) {
        Optional<AuditEntry> last = log.reversed().stream()
                .filter(entry -> entry.event().kind() == Kind.CHANGE)
                .findFirst()
                .filter(entry -> entry.status() == ExitCode.OK.status());
        return last.map(run -> {
            // A plan verifies its own result, so a fault that follows one is new.
            boolean unchanged = log.subList(0, log.lastIndexOf(run)).reversed().stream()
                    .map(AuditEntry::event)
                    .filter(event -> event.kind() == Kind.DONE || event.kind() == Kind.ASSESSMENT)
                    .findFirst()
                    .flatMap(AuditNote.STATE::in)
                    .filter(fingerprint::equals)
                    .isPresent();
            return new FailedRepair(
                    run, unchanged ? Outcome.NO_EFFECT : Outcome.COMPLETED, same.apply(run), false, false);
        });
    }

    /** A plan that only skipped members has done the rest, so it counts as failed only if the cluster is also as it was before. */
    private static boolean isUnchanged(List<AuditEntry> log, int index, String fingerprint) {
        List<AuditEntry> until = log.subList(0, index + 1);
        boolean completed = until.stream()
                .anyMatch(entry -> entry.event().kind() == Kind.DONE
                        && !entry.time().isBefore(log.get(index).time()));
        return firstAssessmentHas(log.subList(index, log.size()), fingerprint)
                && (!completed || firstAssessmentHas(until.reversed(), fingerprint));
    }

    private static boolean firstAssessmentHas(List<AuditEntry> entries, String fingerprint) {
        return entries.stream()
                .filter(entry -> entry.event().kind() == Kind.ASSESSMENT)
                .limit(1)
                .flatMap(entry -> AuditNote.STATE.in(entry.event()).stream())
                .allMatch(fingerprint::equals);
    }

    /** A checksum of the facts that a repair can change. Times and revisions are excluded, because they change by themselves. */
    public static String fingerprint(ClusterEvidence evidence) {
        List<Object> facts = new ArrayList<>(List.of(
                evidence.quorum(),
                evidence.state().map(ClusterState::alarms),
                evidence.state().map(ClusterState::versions),
                evidence.allExpired().size(),
                evidence.site().recovery().map(UnfinishedRecovery::phase)));
        for (MemberEvidence member : evidence.members()) {
            facts.add(List.of(
                    member.name(),
                    evidence.conditionOf(member),
                    member.diskFull(),
                    member.misconfigured(),
                    member.host().map(HostEvidence::clockWrong),
                    member.known().map(KnownLogLine::text),
                    member.findings().map(found -> found.installation().canRun()),
                    member.obstacles().stream()
                            .map(fact -> List.of(fact.kind(), fact.id(), fact.details()))
                            .toList(),
                    member.findings()
                            .map(found -> found.certificates().rejected().size())));
        }
        return Integer.toHexString(facts.toString().hashCode());
    }

    private static boolean isPartOfFailure(AuditEntry planEnd, List<AuditEntry> log) {
        return log.subList(log.indexOf(planEnd), log.size()).stream()
                .filter(entry -> entry.event().kind() == Kind.CHANGE)
                .limit(1)
                .anyMatch(FailedRepair::hasFailed);
    }

    /** Such a command was wrong, or named a file that cannot be used. That says nothing about the repair, or about earlier attempts. */
    private static boolean isUsageError(AuditEntry run, List<AuditEntry> log) {
        boolean wrongInput = run.status() == ExitCode.INVALID_INPUT.status() || run.status() == ExitCode.IO.status();
        return run.status() == ExitCode.BAD_ARGUMENTS.status() || (wrongInput && !beganPlan(run, log));
    }

    private static boolean beganPlan(AuditEntry run, List<AuditEntry> log) {
        return log.subList(0, log.lastIndexOf(run)).stream()
                .anyMatch(entry ->
                        entry.event().kind() == Kind.PLAN && !entry.time().isBefore(run.time()));
    }

    /** A line that was declined, paused or interrupted has not been tried. */
    private static boolean hasFailed(AuditEntry run) {
        return Stream.of(ExitCode.OK, ExitCode.INTERRUPTED).noneMatch(code -> code.status() == run.status())
                && Stream.of(Refusal.NOT_CONFIRMED, Refusal.PAUSED)
                        .noneMatch(cause -> AuditNote.CAUSE.in(run.event()).equals(Optional.of(cause.name())));
    }

    /** The command with its decisive flags, and without the name of the cluster. */
    private static Optional<CommandParser.Command> meaning(CommandParser parser, String text, AuditEntry run) {
        return parser.parse(text).map(command -> {
            Map<String, List<String>> flags = new HashMap<>(command.flags());
            flags.keySet().retainAll(DECISIVE);
            List<String> arguments = new ArrayList<>(command.arguments());
            arguments.removeIf(run.cluster()::equals);
            return new CommandParser.Command(command.name(), arguments, flags);
        });
    }

    private static CommandParser.Command onAllMembers(CommandParser.Command command) {
        Map<String, List<String>> flags = new HashMap<>(command.flags());
        flags.remove(MEMBER);
        return new CommandParser.Command(command.name(), command.arguments(), flags);
    }

    /** Whether {@code command} is the same repair. */
    public boolean matches(String command) {
        return advised.contains(command);
    }

    public Optional<String> error() {
        return AuditNote.ERROR.in(run.event());
    }

    /** The steps of its failure that fix the cause, without those that only repeat the command or run the diagnosis. */
    public Optional<String> remedy() {
        return AuditNote.REMEDY.in(run.event());
    }

    /** Whether a dry run would fail in the same way. Only commands with a plan have an {@link #error}. */
    public boolean failedInChecks() {
        return wasRefused() || (unbegun && error().isPresent());
    }

    private boolean wasRefused() {
        return run.status() == Obstacles.REFUSED.status();
    }

    /** Whether it only started members with the files that they had, and failed. */
    boolean isFailedStart() {
        return outcome == Outcome.FAILED && startOnly && (!unbegun || wasRefused());
    }

    /** Whether it failed because etcd exited after it was started. */
    public boolean etcdExited() {
        return AuditNote.CAUSE.in(run.event()).equals(Optional.of(Refusal.PROCESS_EXITED.name()));
    }

    public Duration age(Instant now) {
        return Duration.between(run.time().plus(run.took()), now);
    }
}

package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.log.RecentErrors.Repeated;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.output.ByteSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Quotes the log of a member. That the log has a line is a fact. What the line means, and whether that is still so, is a guess. */
final class LogCauses {

    private static final int MAX_QUOTES = 3;

    private static final Set<MemberCondition> RUNNING =
            Set.of(MemberCondition.SERVES, MemberCondition.RUNS, MemberCondition.NO_LEADER);

    /** Some errors contain a whole data structure, and give the reason after it. */
    private static final Pattern DUMP = Pattern.compile("\\{.{200,}}");

    private LogCauses() {}

    static List<Cause> of(ClusterEvidence evidence, MemberEvidence member) {
        List<Cause> causes = new ArrayList<>(lastEntry(member));
        if (member.diskFull() && !causes.isEmpty()) {
            return causes; // every write that has failed is logged in other words
        }
        Optional<RecentErrors> log = evidence.log(member);
        MemberCondition condition = evidence.conditionOf(member);
        List<Repeated> errors = log.map(RecentErrors::telling).orElse(List.of()).stream()
                .filter(error -> !isOver(evidence, error))
                .toList();
        boolean unexplained = causes.isEmpty()
                && errors.isEmpty()
                && condition != MemberCondition.SERVES
                && evidence.members(each -> !RUNNING.contains(each)).isEmpty();
        if (log.isPresent() && unexplained) {
            errors = log.get().errors();
            if (errors.isEmpty() && log.get().recurring().crashes().isEmpty()) {
                causes.add(Cause.fact(Cause.Kind.LOG_ENTRY, member.name(), "its log has no recent error"));
            }
        }

        errors.stream()
                .limit(unexplained ? 1 : MAX_QUOTES)
                .map(each -> Cause.fact(
                        Cause.Kind.LOG_ENTRY,
                        member.name(),
                        lead(condition, each) + each.line().text()))
                .forEach(causes::add);
        if (!unexplained
                && evidence.allExpired().isEmpty()
                && evidence.members().stream().allMatch(each -> each.obstacles().isEmpty())) {
            explanation(evidence, member, errors).ifPresent(causes::add);
        }
        log.map(found -> found.recurring().crashes())
                .filter(ends -> ends.size() > 1 && lastEntry(member).isEmpty())
                .ifPresent(ends -> causes.add(crashes(member, ends)));
        return causes;
    }

    /** etcd logs nothing when its alarm is disarmed. */
    private static boolean isOver(ClusterEvidence evidence, Repeated error) {
        return error.line().text().contains("etcdserver: no space")
                && evidence.state()
                        .filter(state -> state.quorum() && !state.raised(Alarm.Type.NOSPACE))
                        .isPresent();
    }

    static Optional<KnownLogLine> ongoing(ClusterEvidence evidence, MemberEvidence member) {
        return evidence.log(member)
                .flatMap(log -> log.ongoingCause(evidence.records().now()));
    }

    /** If all members serve, the error has paused and no renewal is due, no advice follows, so this has the remedy too. */
    private static Optional<Cause> explanation(ClusterEvidence evidence, MemberEvidence member, List<Repeated> errors) {
        boolean noStep =
                evidence.members(each -> each != MemberCondition.SERVES).isEmpty()
                        && ongoing(evidence, member).isEmpty()
                        && evidence.site().kubernetes().expired().isEmpty();
        return KnownLogLine.causeIn(errors.stream()
                        .limit(MAX_QUOTES)
                        .map(each -> each.line().text())
                        .toList())
                .map(known -> Cause.guess(
                        Cause.Kind.LOG_ENTRY,
                        member.name(),
                        known.cause() + (noStep ? "; " + known.remedyFor(member.name()) : "")));
    }

    static Cause crashes(MemberEvidence member, List<String> ends) {
        return Cause.fact(
                Cause.Kind.PROCESS_EXIT,
                member.name(),
                "etcd has crashed or was killed at least %d times in the last ten minutes, after it had started to serve; the last time: %s"
                        .formatted(ends.size(), ends.getLast()));
    }

    private static String lead(MemberCondition condition, Repeated error) {
        if (condition != MemberCondition.SERVES) {
            return "its log says: ";
        }
        return error.line().time().isPresent()
                ? "its log has recently repeated: "
                : "its log has repeated, at an unknown time: ";
    }

    private static List<Cause> lastEntry(MemberEvidence member) {
        String name = member.name();
        String line = member.lastError();
        if (line.isEmpty()) {
            return List.of();
        }

        String now = member.diskWasFull()
                ? " (its disk has %s free now)"
                        .formatted(ByteSize.text(member.host().orElseThrow().free()))
                : "";
        List<Cause> causes = new ArrayList<>();
        causes.add(
                LogReason.isRefusedSetting(line)
                        ? Cause.fact(
                                Cause.Kind.SETTING_REFUSED,
                                name,
                                "etcd rejected a setting when it last started: " + line)
                        : Cause.fact(
                                Cause.Kind.LOG_ENTRY,
                                name,
                                "its last log entry: " + DUMP.matcher(line).replaceFirst("{...}") + now));
        member.known()
                .filter(known -> !(known.reportsFullDisk() && member.diskFull()))
                .ifPresent(known -> causes.add(Cause.guess(Cause.Kind.LOG_ENTRY, name, known.cause())));
        return causes;
    }
}

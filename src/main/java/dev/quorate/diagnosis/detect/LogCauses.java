package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.KnownLogLine;
import dev.quorate.cluster.node.LogReason;
import dev.quorate.cluster.node.RecentErrors;
import dev.quorate.cluster.node.RecentErrors.Repeated;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.kernel.output.ByteSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Quotes the log of a member. That the log has a line is a fact. What the line means, and whether that is still so, is a guess. */
final class LogCauses {

    private static final int MAX_QUOTES = 3;

    private static final Set<MemberCondition> RUNNING =
            Set.of(MemberCondition.SERVES, MemberCondition.RUNS, MemberCondition.NO_LEADER);

    private LogCauses() {}

    static List<Cause> of(ClusterEvidence evidence, MemberEvidence member) {
        List<Cause> causes = new ArrayList<>(lastEntry(member));
        Optional<RecentErrors> log = evidence.site().runs().log(member);
        MemberCondition condition = evidence.conditionOf(member);
        List<Repeated> errors = log.map(RecentErrors::telling).orElse(List.of());
        boolean unexplained = causes.isEmpty()
                && errors.isEmpty()
                && condition != MemberCondition.SERVES
                && evidence.members(each -> !RUNNING.contains(each)).isEmpty();
        if (log.isPresent() && unexplained) {
            errors = log.get().errors();
            if (errors.isEmpty()) {
                causes.add(Cause.fact(Cause.Kind.LOG_ENTRY, member.name(), "its log has no recent error"));
            }
        }
        String lead = condition == MemberCondition.SERVES ? "its log has recently repeated: " : "its log says: ";
        errors.stream()
                .limit(unexplained ? 1 : MAX_QUOTES)
                .map(each -> Cause.fact(
                        Cause.Kind.LOG_ENTRY, member.name(), lead + each.line().text()))
                .forEach(causes::add);
        if (evidence.members().stream().allMatch(each -> each.obstacles().isEmpty())) {
            errors.stream()
                    .limit(unexplained ? 0 : MAX_QUOTES)
                    .flatMap(each -> KnownLogLine.in(each.line().error()).stream())
                    .findFirst()
                    .ifPresent(known -> causes.add(Cause.guess(Cause.Kind.LOG_ENTRY, member.name(), known.cause())));
        }
        return causes;
    }

    private static List<Cause> lastEntry(MemberEvidence member) {
        String name = member.name();
        String line = member.findings().map(MemberFindings::reason).orElse("");
        if (line.isEmpty()) {
            return List.of();
        }
        if (LogReason.isRefusedSetting(line)) {
            return List.of(Cause.fact(
                    Cause.Kind.SETTING_REFUSED, name, "etcd rejected a setting when it last started: " + line));
        }
        String now = member.diskWasFull()
                ? " (its disk has %s free now)"
                        .formatted(ByteSize.text(member.host().orElseThrow().free()))
                : "";
        List<Cause> causes =
                new ArrayList<>(List.of(Cause.fact(Cause.Kind.LOG_ENTRY, name, "its last log entry: " + line + now)));
        member.known()
                .filter(known -> !(known.reportsFullDisk() && member.diskFull()))
                .ifPresent(known -> causes.add(Cause.guess(Cause.Kind.LOG_ENTRY, name, known.cause())));
        return causes;
    }
}

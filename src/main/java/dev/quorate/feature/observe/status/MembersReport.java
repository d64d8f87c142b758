package dev.quorate.feature.observe.status;

import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.View;
import dev.quorate.session.health.ClusterState;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The status of a cluster whose members are known.
 *
 * @param now when the readings were complete
 */
record MembersReport(
        Optional<String> cluster,
        ClusterState state,
        Readings readings,
        Instant now,
        KnownBackups backups,
        Diagnosis diagnosis)
        implements StatusReport {

    @Override
    public View view(List<String> warnings) {
        return new StatusView(this, rows(), warnings);
    }

    List<MemberRow> rows() {
        return readings.members().stream()
                .map(member -> new MemberRow(member, state, now))
                .toList();
    }

    String verdict() {
        return QuorumSummary.of(state, diagnosis.severity() == Severity.BLOCKER);
    }

    /** Says so if the members may differ without anybody knowing. */
    Optional<String> uncompared() {
        boolean comparable = state.quorum()
                && state.votes().healthy() > 1
                && !diagnosis.conditions().contains(ClusterCondition.CORRUPT);
        return comparable
                ? Optional.of("not checked: whether the members have the same data; doctor compares it")
                : Optional.empty();
    }

    /** The members that were started within the last hour: {@code started: etcd1, etcd3 12 min ago; etcd2 5 min ago}. */
    Optional<String> recentStarts() {
        Map<Long, String> names = new TreeMap<>(Comparator.reverseOrder());
        for (MemberReadings member : readings.members()) {
            member.uptime(now)
                    .filter(time -> time.toHours() == 0)
                    .ifPresent(
                            time -> names.merge(time.toMinutes(), member.name(), (some, more) -> some + ", " + more));
        }
        return names.entrySet().stream()
                .map(group -> group.getValue()
                        + (group.getKey() == 0 ? " less than 1 min ago" : " " + group.getKey() + " min ago"))
                .reduce((some, more) -> some + "; " + more)
                .map(text -> "recently started members: " + text);
    }

    @Override
    public List<String> problems() {
        return rows().stream().flatMap(row -> row.problem().stream()).toList();
    }

    @Override
    public void requireWorking() {
        ExitCode code = diagnosis.outage().exitCode();
        String run = "run " + diagnosis.next();
        switch (diagnosis.outage()) {
            case TWO_CLUSTERS ->
                throw OperatorException.of(
                        code, "the endpoints belong to different clusters", "stop your clients, then " + run);
            case NO_QUORUM, NO_ANSWER -> throw OperatorException.of(code, "the cluster has no quorum");
            case SLOW_WRITES -> throw OperatorException.of(code, "some writes time out", run);
            case NO_WRITES -> throw OperatorException.of(code, "the cluster cannot complete writes", run);
            case LOST_WRITES ->
                throw OperatorException.of(code, "the cluster has lost writes that it had earlier", run);
            case NONE -> {
                backups.continuous().forEach(BackupProgress::requireWorking);
                if (diagnosis.severity() == Severity.BLOCKER) {
                    throw OperatorException.of(
                            ExitCode.ERROR,
                            diagnosis.condition().text(),
                            diagnosis.next().isEmpty() ? Hint.diagnose("run recover") : Hint.fix(run));
                }
            }
        }
    }
}

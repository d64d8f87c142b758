package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.output.View;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The status of a cluster whose members are known.
 *
 * @param certificateDays days until the certificate at each endpoint expires
 * @param quotas maximum size of the database at each endpoint in bytes, as far as known
 * @param unready why the member at an endpoint is not ready to serve clients, though it answers
 * @param uptimes the time since the member at each endpoint was started, as far as known
 */
record MembersReport(
        Optional<String> cluster,
        ClusterState state,
        Map<Endpoint, Long> certificateDays,
        Map<Endpoint, Long> quotas,
        Map<Endpoint, String> unready,
        Map<Endpoint, Duration> uptimes,
        KnownBackups backups,
        Diagnosis diagnosis)
        implements StatusReport {

    MembersReport {
        certificateDays = Map.copyOf(certificateDays);
        quotas = Map.copyOf(quotas);
        unready = Map.copyOf(unready);
        uptimes = Map.copyOf(uptimes);
    }

    @Override
    public View view() {
        List<MemberRow> rows = state.members().stream()
                .map(member -> MemberRow.of(member, this))
                .toList();
        return new StatusView(this, rows);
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

    Optional<Long> certificateDays(MemberState member) {
        return member.endpoint().map(certificateDays::get);
    }

    Optional<Duration> uptime(MemberState member) {
        return member.endpoint().map(uptimes::get);
    }

    /** The members that were started within the last hour: {@code started: etcd1, etcd3 12 min ago; etcd2 5 min ago}. */
    Optional<String> recentStarts() {
        Map<Long, String> names = new TreeMap<>(Comparator.reverseOrder());
        for (MemberState member : state.members()) {
            uptime(member)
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

    Optional<Long> quota(MemberState member) {
        return member.endpoint().map(quotas::get);
    }

    Optional<String> unready(MemberState member) {
        return member.endpoint().map(unready::get);
    }

    @Override
    public List<String> problems() {
        return state.members().stream()
                .flatMap(member -> member
                        .failure()
                        .map(Failure::what)
                        .or(() -> unready(member).map(why -> "not ready: " + why))
                        .map(problem -> member.name() + ": " + problem)
                        .stream())
                .toList();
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
            case NO_WRITES -> throw OperatorException.of(code, "the cluster cannot complete writes", run);
            case LOST_WRITES ->
                throw OperatorException.of(code, "the cluster has lost writes that it had earlier", run);
            case NONE -> backups.continuous().forEach(BackupProgress::requireWorking);
        }
    }
}

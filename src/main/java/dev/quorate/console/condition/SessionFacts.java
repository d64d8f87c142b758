package dev.quorate.console.condition;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.collect.EndpointDiagnosis;
import dev.quorate.diagnosis.collect.MemberProbe;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.ProbeTimeouts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Queries the cluster of the current session. */
public record SessionFacts(Sessions sessions, Connections connections, EndpointDiagnosis endpoints)
        implements ClusterFacts {

    @Override
    public ClusterHealth health() throws InterruptedException {
        ProbeResult result = probe();
        return ClusterHealth.of(sessions.current().cluster(), result, DiagnosisRules.diagnose(result));
    }

    @Override
    public Diagnosis diagnosis() throws InterruptedException {
        Timeouts timeouts = sessions.current().etcd().timeouts();
        EtcdClient client = connections.client();
        Instant asked = endpoints.records().clock().instant();
        ProbeResult result = ClusterProbe.forDiagnosis(client, timeouts);
        if (!(result instanceof ClusterState state)) {
            return endpoints.of(result, Map.of());
        }
        List<MemberReadings> members = new MemberProbe(client, timeouts, state, Depth.ENDPOINTS)
                .readOnce(timeouts.dial().plus(client.distanceAllowance()));
        return endpoints.of(state, Readings.of(members, Readings.Backups.NONE), asked);
    }

    @Override
    public long revision() throws InterruptedException {
        if (probe() instanceof ClusterState state) {
            OptionalLong newest = state.members().stream()
                    .flatMap(member -> member.status().stream())
                    .mapToLong(status -> status.header().revision())
                    .max();
            if (newest.isPresent()) {
                return newest.getAsLong();
            }
        }
        throw OperatorException.of(
                ExitCode.BAD_CONNECTION, "no member returned the revision", "to see the reason, run status");
    }

    private ProbeResult probe() throws InterruptedException {
        Timeouts timeouts = sessions.current().etcd().timeouts();
        ProbeResult result = ClusterProbe.probe(connections.client(), ProbeTimeouts.within(timeouts));
        Optional<Failure> refusal = result.refusal();
        if (refusal.isPresent()) {
            throw new OperatorException(refusal.get());
        }
        return result;
    }

    @Override
    public boolean exists(String key) {
        RangeRequest request = RangeRequest.of(KeyRange.single(Bytes.of(key))).withCountOnly(true);
        return connections.client().keys().range(request).count() > 0;
    }

    @Override
    public List<String> members() {
        return connections.client().membership().list(false).members().stream()
                .filter(Member::started)
                .map(Member::name)
                .sorted()
                .toList();
    }
}

package dev.quorate.feature.observe.doctor;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.health.ClusterCondition;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.DiagnosedCluster;
import dev.quorate.session.health.Diagnosis;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.ProbeResult;
import java.util.Map;
import java.util.Optional;

/**
 * The diagnosis that {@code doctor} begins with: that of {@code recover} or, without the hosts, that of {@code status}. The
 * checks judge the same answers of the members.
 */
record FirstDiagnosis(SharedServices shared, DiagnosedCluster.Source recover) {

    DiagnosedCluster of(boolean withHosts) throws InterruptedException {
        EtcdClient client = shared.connections().client();
        return withHosts ? recover.diagnose() : withoutHosts(client);
    }

    /** The state of the cluster; empty if no member has reported it. */
    static Optional<ClusterState> answered(DiagnosedCluster found) {
        return found.state().filter(state -> state.refusal().isEmpty());
    }

    /** @throws OperatorException if no member has reported the state of the cluster */
    void requireAnswer(DiagnosedCluster found) throws InterruptedException {
        if (answered(found).isPresent()) {
            return;
        }
        Diagnosis diagnosis = found.diagnosis();
        if (diagnosis.condition() == ClusterCondition.LOCKED_OUT) {
            ClusterProbe.require(shared.connections().client(), timeouts()); // fails with etcd's own words
        }
        throw OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "no endpoint answers; " + diagnosis.condition().text(),
                DoctorReport.steps(diagnosis));
    }

    private DiagnosedCluster withoutHosts(EtcdClient client) throws InterruptedException {
        ProbeResult result = ClusterProbe.forDiagnosis(client, timeouts());
        if (!(result instanceof ClusterState state)) {
            return new DiagnosedCluster(shared.diagnosis().of(result, Map.of()), Optional.empty(), MemberHashes.NONE);
        }
        MemberHashes hashes =
                MemberHashes.of(client, state.members(), timeouts().command());
        Diagnosis found = shared.diagnosis()
                .assess(state, MemberQuotas.of(client, state, timeouts().command()), hashes)
                .diagnosis();
        return new DiagnosedCluster(found, Optional.of(state), hashes);
    }

    private Timeouts timeouts() {
        return shared.sessions().current().etcd().timeouts();
    }
}

package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JoinerProbeTest {

    @Test
    void saysWhyTheHostOfAnAddedMemberCouldNotBeInspected() throws Exception {
        var added = new Member(0xab, "", List.of("http://10.0.0.9:2380"), List.of(), false);
        var state = new MemberState(added, Optional.empty(), Optional.empty(), Optional.empty(), Duration.ZERO);
        ClusterEvidence evidence = ClusterEvidence.ofEndpoints(
                new ClusterState(1, List.of(state), Optional.empty()),
                "",
                ServingEvidence.NONE,
                Optional.empty(),
                LocalRecords.NONE);
        var probe = new JoinerProbe(
                _ -> {
                    throw OperatorException.of(ExitCode.BAD_CONNECTION, "connection refused");
                },
                _ -> true);

        assertThat(probe.onHosts(
                        evidence, ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1"))), Clock.systemUTC()))
                .isEqualTo(Map.of(added.hexId(), List.of(HostFact.of(HostFact.Kind.UNKNOWN, "connection refused"))));
    }
}

package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.evidence.StrayFiles;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.ClusterState;
import dev.quorate.testing.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In the evidence of each test, there is no quorum, and only the host of etcd1 has answered. */
class SilenceCheckTest {

    @TempDir
    private Path home;

    @Test
    void hostsThatStaySilentConfirmTheEvidence() throws Exception {
        assertThat(contradictsIfAnswering("etcd1"::equals)).isFalse();
    }

    @Test
    void aHostThatAnswersNowShowsThatTheLinkIsBack() throws Exception {
        assertThat(contradictsIfAnswering(Set.of("etcd1", "etcd3")::contains)).isTrue();
    }

    @Test
    void aHostThatHasBecomeSilentShowsThatTheLinkIsDown() throws Exception {
        assertThat(contradictsIfAnswering(_ -> false)).isTrue();
    }

    @Test
    void aDeadConnectionIsReplaced() throws Exception {
        Set<String> asked = ConcurrentHashMap.newKeySet();

        assertThat(contradictsIfAnswering(name -> name.equals("etcd1") || !asked.add(name)))
                .isTrue();
    }

    private boolean contradictsIfAnswering(Predicate<String> answers) throws Exception {
        Path file = Files.writeString(home.resolve("cluster.yaml"), """
                name: prod
                members: [{name: etcd1, address: 10.0.0.1}, {name: etcd2, address: 10.0.0.2}, {name: etcd3, address: 10.0.0.3}]
                """);
        var check = new SilenceCheck<>(_ -> new FakeHosts(), layout -> {
            if (!answers.test(layout.name())) {
                throw OperatorException.of(ExitCode.BAD_CONNECTION, "the connection was lost", new IOException());
            }
            return layout;
        });
        return check.contradicts(KnownCluster.of(ClusterFile.read(file), new StateDirectory(home)), evidence());
    }

    private static ClusterEvidence evidence() {
        var host = new HostEvidence(ServiceStatus.State.RUNNING, 1L << 30, Duration.ZERO, StrayFiles.NONE, List.of());
        ClusterEvidence none = ClusterEvidence.ofEndpoints(
                new ClusterState(1, List.of(), Optional.empty()),
                "",
                ServingEvidence.NONE,
                Optional.empty(),
                LocalRecords.NONE);
        List<MemberEvidence> members = List.of(
                new MemberEvidence("etcd1", Optional.empty(), true, Optional.of(host), "", Optional.empty()),
                new MemberEvidence("etcd2", Optional.empty(), true, Optional.empty(), "no response", Optional.empty()),
                new MemberEvidence("etcd3", Optional.empty(), true, Optional.empty(), "no response", Optional.empty()));
        return new ClusterEvidence(
                none.subject(), none.client(), members, none.site(), none.past(), none.records(), none.depth());
    }

    private static final class FakeHosts implements ClusterHosts.Hosts {
        @Override
        public Host of(NodeSpec member) {
            return new FakeHost(member.name());
        }

        @Override
        public void close() {}
    }
}

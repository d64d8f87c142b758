package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.MemberAliases;
import dev.quorate.diagnosis.evidence.EndpointEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.rules.MemberFixtures;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.testing.FakeCluster;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** etcd3 was started with a copy of the data of etcd1, and has announced its name and client URL under the ID of etcd1. */
class MemberMatchingTest {

    private static final String FIRST = "https://10.0.0.1:2379";
    private static final String SECOND = "https://10.0.0.2:2379";
    private static final String THIRD = "https://10.0.0.3:2379";

    @TempDir
    Path home;

    private KnownCluster cluster;

    private final FakeCluster etcd = new FakeCluster(FIRST, SECOND, THIRD)
            .member(1, "etcd3", "https://10.0.0.1:2380", THIRD)
            .member(2, "etcd2", "https://10.0.0.2:2380", SECOND)
            .answering(SECOND, 2, 2, 100);

    @BeforeEach
    void aCluster() {
        var directory = new ClusterDirectory(home.resolve("prod"));
        ClusterFile.write(directory.file(), """
            name: prod
            members:
              - {name: etcd1, address: 10.0.0.1}
              - {name: etcd2, address: 10.0.0.2}
              - {name: etcd3, address: 10.0.0.3}
            """, true);
        cluster = KnownCluster.of(ClusterFile.read(directory.file()), directory);
    }

    @Test
    void theAnswerOfTheCopyCountsForNeitherMember() throws Exception {
        etcd.member(3, "etcd3", "https://10.0.0.3:2380", THIRD).answering(THIRD, 1, 2, 100);

        assertThat(member("etcd1").state()).hasValueSatisfying(entry -> isSilent(entry, 1));
        assertThat(member("etcd3").state()).hasValueSatisfying(entry -> isSilent(entry, 3));
    }

    @Test
    void theAnswerOfTheOriginalCountsForIt() throws Exception {
        etcd.member(3, "etcd3", "https://10.0.0.3:2380", THIRD).answering(FIRST, 1, 2, 100);

        assertThat(member("etcd1").condition(Optional.empty())).isEqualTo(MemberCondition.SERVES);
        assertThat(member("etcd3").state()).hasValueSatisfying(entry -> isSilent(entry, 3));
    }

    @Test
    void theOriginalIsStillAMemberIfTheCopyHasNoEntryOfItsOwn() throws Exception {
        etcd.answering(FIRST, 1, 2, 100);

        assertThat(member("etcd1").listed()).isTrue();
        assertThat(member("etcd1").condition(Optional.empty())).isEqualTo(MemberCondition.SERVES);
        assertThat(member("etcd3").state()).isEmpty();
    }

    @Test
    void aMemberOfAnotherClusterIsCalledAfterTheOneInWhosePlaceItRuns() {
        NodeSpec first = cluster.spec().members().getFirst();
        var stray = new EndpointEvidence(
                new Endpoint(new MemberUrls(cluster.spec()).forClients(first)),
                Optional.of(new EndpointEvidence.Identity(7, "default", Set.of(1L), Set.of(), false, 1, 1)),
                List.of());

        assertThat(stray.namedAsIn(cluster.spec()).cluster())
                .map(EndpointEvidence.Identity::member)
                .contains(first.name());
    }

    private static void isSilent(MemberState entry, long id) {
        assertThat(entry.member().id()).isEqualTo(id);
        assertThat(entry.status()).isEmpty();
    }

    /** Each member has the data of member 1. */
    private MemberEvidence member(String name) throws InterruptedException {
        ProbeResult probed =
                new MemberAliases(Optional.of(cluster.spec())).addTo(ClusterProbe.probe(etcd, Duration.ofSeconds(5)));
        var answers = new EndpointAnswers(
                Optional.of(probed), List.of(), ServingEvidence.NONE, List.of(), List.of(), Instant.EPOCH);
        MemberFindings files = MemberFixtures.ofFirstMember(FakeCluster.CLUSTER);
        return new MemberMatching(answers, cluster.layouts(member -> new FakeHost(member.name())))
                .member(
                        name,
                        new HostReply<>(name, Optional.empty(), Optional.empty()),
                        Optional.of(new HostReply<>(name, Optional.of(files), Optional.empty())));
    }
}

package dev.quorate.diagnosis.collect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.HashVerdict;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import dev.quorate.session.health.UncomparedMember;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.Waits;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members are asked with the etcdctl on their hosts. */
class HashesOverSshIT {

    @Test
    void comparesTheDataAndFindsAMemberThatHasNeverJoined(@TempDir Path home) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 2)) {
            cluster.changed(spec -> spec.withEtcd(spec.etcd().withPrograms(List.of("etcd", "etcdctl"))));
            cluster.up();
            try (EtcdClient client = cluster.connect()) {
                Waits.await("the members to be connected")
                        .ignoreExceptions()
                        .untilAsserted(() -> client.membership().add(PeerUrls.parse("https://127.0.0.1:1"), true));
            }
            List<NodeLayout> layouts = List.of(cluster.layout("etcd1"), cluster.layout("etcd2"));

            EndpointAnswers answers = EndpointAnswers.overSsh(layouts, Clock.systemUTC(), Clock.systemUTC());

            assertThat(answers.serving().hashes().verdict()).isEqualTo(new HashVerdict.Same());
            List<MemberState> members = answers.state().orElseThrow().members();
            assertThat(members).extracting(MemberState::role).contains(Role.UNSTARTED);

            List<MemberState> voters = members.subList(0, 2);
            String good = HashesOverSsh.ask(layouts.getFirst(), "1");
            assertThat(HashesOverSsh.compared(
                                    voters,
                                    Map.of("etcd1", good, "etcd2", good.replaceFirst("\"hash\":\\d+", "\"hash\":1")))
                            .verdict())
                    .isInstanceOf(HashVerdict.Different.class);
            assertThat(HashesOverSsh.compared(
                                    voters,
                                    Map.of(
                                            "etcd1",
                                            good,
                                            "etcd2",
                                            good.replaceFirst("\"Revision\" : \\d+", "\"Revision\" : 0")))
                            .gap()
                            .exists())
                    .isTrue();
            assertThat(HashesOverSsh.compared(voters, Map.of("etcd1", good, "etcd2", ""))
                            .verdict())
                    .isInstanceOf(HashVerdict.NotCompared.class);

            StatusOverSsh.ask(layouts.getFirst(), "user", "add", "root:password");
            StatusOverSsh.ask(layouts.getFirst(), "auth", "enable");
            Waits.await("both members to require a login")
                    .untilAsserted(() -> assertThat(HashesOverSsh.of(
                                            layouts, new ClusterState(1, voters, Optional.empty()), Clock.systemUTC())
                                    .uncompared())
                            .extracting(UncomparedMember::reason)
                            .containsExactly(UncomparedMember.Reason.FAILED, UncomparedMember.Reason.FAILED));
        }
    }
}

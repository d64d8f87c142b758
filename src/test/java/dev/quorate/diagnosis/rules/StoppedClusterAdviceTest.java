package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.SampleFacts;
import dev.quorate.diagnosis.evidence.ExternalManagement;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.MemberInstallation;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoppedClusterAdviceTest {

    @Test
    void keepsTheDataOfASurvivorThatAnEmptyMajorityWouldOverwrite() {
        Diagnosis diagnosis = new BrokenCluster()
                .stopped(at(1, 3, 9))
                .stopped(at(2, 63, 73))
                .stopped(at(3, 3, 9))
                .diagnosis();

        assertThat(diagnosis.condition()).isEqualTo(ClusterCondition.ROLLED_BACK);
        assertThat(diagnosis.advice())
                .extracting(Advice::command)
                .containsExactly("recover force-new-cluster prod --from etcd2");
    }

    @Test
    void startsTheMembersIfOnlyAMinorityIsBehind() {
        Diagnosis diagnosis = new BrokenCluster()
                .stopped(at(1, 3, 9))
                .stopped(at(2, 63, 73))
                .stopped(at(3, 63, 73))
                .diagnosis();

        assertThat(diagnosis.condition()).isEqualTo(ClusterCondition.STOPPED);
    }

    @Test
    void doesNotPreferTheLongerLogOfAMemberThatMissedARestore() {
        Diagnosis diagnosis = new BrokenCluster()
                .stopped(at(1, 1_000_063, 9))
                .stopped(at(2, 63, 73))
                .stopped(at(3, 1_000_063, 9))
                .diagnosis();

        assertThat(diagnosis.condition()).isNotEqualTo(ClusterCondition.ROLLED_BACK);
    }

    @Test
    void repairsTheOwnerOnAllHostsThatNeedTheSameCommandAtOnce() {
        Diagnosis diagnosis = new BrokenCluster()
                .stopped(notOwnedBy("etcd"))
                .stopped(notOwnedBy("1001"))
                .stopped(notOwnedBy("etcd"))
                .diagnosis();

        assertThat(diagnosis.advice())
                .extracting(Advice::command)
                .containsExactly(
                        "host exec --hosts etcd1,etcd3 --sudo 'chown -R etcd /data' --context prod",
                        "host exec --hosts etcd2 --sudo 'chown -R 1001 /data' --context prod",
                        "cluster up prod --start-only");
    }

    private static MemberFindings at(long member, long revision, long index) {
        return MemberFixtures.findings(MemberFixtures.dataAt(member, revision, index), "", List.of());
    }

    private static MemberFindings notOwnedBy(String user) {
        MemberFindings standard = at(1, 10, 10);
        ShellCommand chown = ShellCommand.changes("chown", "-R", user, "/data");
        return new MemberFindings(
                standard.data(),
                "",
                List.of(),
                standard.certificates(),
                new MemberInstallation(
                        standard.installation().version(),
                        0,
                        List.of(SampleFacts.of(HostFact.Kind.OWNER, "not owned", "", chown.line()))),
                Optional.empty(),
                ExternalManagement.OWN);
    }
}

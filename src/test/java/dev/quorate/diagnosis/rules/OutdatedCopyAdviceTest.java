package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.diagnosis.evidence.CertificateFindings;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EndedCluster;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.diagnosis.evidence.OutdatedCopy;
import dev.quorate.diagnosis.repair.Repairs;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A quorum is lost, and this machine has missed a CA rotation and the end of a renewal. */
class OutdatedCopyAdviceTest {
    @Test
    void reportsTheOutageAndNotTheDifferencesFromTheCopy() {
        Diagnosis found = diagnose(new OutdatedCopy(true, true, true));

        assertThat(found.condition()).isEqualTo(ClusterCondition.QUORUM_LOST);
        assertThat(found.reasons()).noneMatch(reason -> reason.contains("pki renew"));
        assertThat(found.advice()).extracting(Advice::command).containsOnly("", "cluster adopt prod --update");
    }

    @Test
    void aConnectionThatFailsIsRepairedByTheUpdate() {
        ClusterEvidence evidence = new OutdatedCopy(true, true, true)
                .removeFrom(new BrokenCluster()
                        .unanswering()
                        .unanswering()
                        .unanswering()
                        .evidence());

        Advice step = new Repairs(evidence, List.of()).step(Action.REPAIR_CONNECTION, "specify the CA");

        assertThat(step.command()).isEqualTo("cluster adopt prod --update");
        assertThat(step.afterAdoption()).isEmpty();
    }

    @Test
    void keepsWhatTheHostsDoNotContradict() {
        Diagnosis found = diagnose(new OutdatedCopy(false, false, false));

        assertThat(found.condition()).isEqualTo(ClusterCondition.CERTIFICATES_REJECTED);
        assertThat(found.reasons()).anyMatch(reason -> reason.contains("pki renew"));
    }

    @Test
    void doesNotSendAMovedMemberBackToItsOldAddress() {
        MemberFindings moved = MemberFixtures.findings(MemberFixtures.data(2, 10, Optional.empty()), "", List.of())
                .with(Optional.of(HostFact.of("stored-url-moved", "https://new:2380", "https://old:2380", "etcd1")));
        ClusterEvidence evidence =
                new BrokenCluster().unanswering(moved).off().off().evidence();

        Diagnosis found = DiagnosisRules.assess(new OutdatedCopy(false, false, true).removeFrom(evidence))
                .diagnosis();

        assertThat(found.advice()).extracting(Advice::action).isNotEmpty().doesNotContain(Action.REMOVE_OBSTACLE);
    }

    @Test
    void aRemovalIsNotALossOfData() {
        Diagnosis found =
                ended(false, new BrokenCluster().withoutData().withoutData().off());

        assertThat(found.conditions()).containsExactly(ClusterCondition.REMOVED);
        assertThat(found.advice()).extracting(Advice::command).containsExactly("cluster adopt prod --update");
    }

    @Test
    void aNewClusterIsNotComparedWithThePreviousOne() {
        Diagnosis found = ended(
                true, new BrokenCluster().serving().serving().unanswering().had(1_000_000, true));

        assertThat(found.conditions()).containsExactly(ClusterCondition.NEW_CLUSTER);
        assertThat(found.reasons()).hasSize(3).allMatch(reason -> reason.contains("etcd is running"));
        assertThat(found.advice()).extracting(Advice::command).containsExactly("cluster adopt prod --update");
    }

    @Test
    void aRemovalDoesNotHideMembersThatRun() {
        assertThat(ended(false, new BrokenCluster().serving().serving().off()).condition())
                .isEqualTo(ClusterCondition.DEGRADED);
        assertThat(ended(false, new BrokenCluster().unanswering().withoutData().withoutData())
                        .conditions())
                .doesNotContain(ClusterCondition.REMOVED);
    }

    private static Diagnosis ended(boolean replaced, BrokenCluster cluster) {
        ClusterEvidence evidence = new OutdatedCopy(true, true, true).removeFrom(cluster.evidence());
        return DiagnosisRules.assess(new EndedCluster(replaced, "prod --update").addTo(evidence))
                .diagnosis();
    }

    private static Diagnosis diagnose(OutdatedCopy copy) {
        MemberFindings sound = MemberFixtures.findings(MemberFixtures.data(2, 10, Optional.empty()), "", List.of());
        var rejected = new MemberFindings(
                sound.data(),
                "",
                List.of(),
                new CertificateFindings(List.of(), List.of("not signed by the CA")),
                sound.installation(),
                Optional.empty(),
                sound.management());
        ClusterEvidence evidence =
                new BrokenCluster().unanswering(rejected).off().off().evidence();
        var renewal = UnfinishedOperation.of(UnfinishedOperation.Kind.RENEWAL, "pki renew", "prod");
        return DiagnosisRules.assess(
                        copy.removeFrom(evidence.with(evidence.records().with(List.of(renewal)))))
                .diagnosis();
    }
}

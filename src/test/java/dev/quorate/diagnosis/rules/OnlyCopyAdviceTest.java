package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.SiteEvidence;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.store.Integrity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OnlyCopyAdviceTest {

    private static final Integrity DAMAGED = new Integrity.Damaged("lacks changes of revision 9");
    private static final Integrity TOO_LARGE = new Integrity.NotChecked("is larger than 16 MiB");

    @Test
    void stopsTheRestartsOfADamagedMemberFirst() {
        DataDirectory data = MemberFixtures.data(2, 9, Optional.of("the database is damaged"))
                .orElseThrow();

        var advice = new BrokenCluster()
                .stopped(MemberFixtures.restarting("panic").with(data.with(DAMAGED)))
                .diagnosis()
                .advice();

        assertThat(advice)
                .extracting(Advice::action)
                .startsWith(Action.STOP_DAMAGED)
                .doesNotContain(Action.START_MEMBERS);
    }

    @Test
    void saysHowToStopAStaticPodWhoseKeysCanStillBeSaved() {
        Optional<DataDirectory> data = MemberFixtures.data(2, 9, Optional.of("the database is damaged"))
                .map(found -> found.with(DAMAGED));

        BrokenCluster cluster = new BrokenCluster()
                .stopped(MemberFixtures.findings(Optional.empty(), "panic", List.of())
                        .with(data.orElseThrow()))
                .with(MemberFixtures.PODS);

        assertThat(cluster.assessment().condition()).isEqualTo(ClusterCondition.ALL_DAMAGED);
        assertThat(cluster.diagnosis().advice().getFirst().instruction())
                .endsWith("mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/etcd.yaml.stopped");
    }

    @Test
    void aMemberThatServesADamagedDatabaseIsNotHealthy() {
        ClusterEvidence all = new BrokenCluster().serving().evidence();
        SiteEvidence site = all.site();
        var damaged = new SiteEvidence(
                site.history(),
                site.recovery(),
                site.kubernetes(),
                site.peers(),
                site.runs(),
                site.v2(),
                Map.of("etcd1", DAMAGED));

        Assessment found = DiagnosisRules.assess(new ClusterEvidence(
                all.subject(), all.client(), all.members(), damaged, all.past(), all.records(), all.depth()));

        assertThat(found.condition()).isEqualTo(ClusterCondition.CORRUPT);
        assertThat(found.diagnosis().advice()).extracting(Advice::action).containsExactly(Action.STOP_DAMAGED);
    }

    @Test
    void saysThatADatabaseWasNotChecked() {
        DataDirectory data = MemberFixtures.data(2, 9, Optional.empty()).orElseThrow();
        var cluster = new BrokenCluster().stopped(MemberFixtures.restarting("").with(data.with(TOO_LARGE)));

        assertThat(Observation.notChecked(new EvidenceObservations(cluster.evidence()).unchecked()))
                .contains("not checked on etcd1: database (it is larger than 16 MiB)");
    }
}

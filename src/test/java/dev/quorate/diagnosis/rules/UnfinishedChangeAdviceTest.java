package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Automation;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.diagnosis.check.SampleReadings;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.EvidenceObservations;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.model.spec.file.ClusterDocument;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnfinishedChangeAdviceTest {

    private final ClusterEvidence wiped =
            new BrokenCluster().serving().serving().withoutData().evidence();

    /** The members that serve run etcd 3.5. */
    @ParameterizedTest
    @CsvSource({
        "3.4, false, ATTENDED",
        "3.5, true, UNATTENDED",
        "3.0, false, UNATTENDED",
        "unknown, true, ATTENDED",
        "unknown, false, UNATTENDED"
    })
    void aPersonDecidesOnAReplacementThatRaisesTheClusterVersion(
            String version, boolean recorded, Automation expected) {
        var upgrade = UnfinishedOperation.of(UnfinishedOperation.Kind.VERSION, "cluster upgrade 3.5.30", "prod");
        ClusterEvidence evidence = at(version, wiped)
                .with(wiped.records().withUnfinished(recorded ? List.of(upgrade) : List.of(), Optional.empty()));

        Advice step = DiagnosisRules.assess(evidence).diagnosis().advice().getFirst();

        assertThat(step.action()).isEqualTo(Action.REPLACE_MEMBER);
        assertThat(Automation.of(step)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"3.5.30, 1", "3.6.16, 0"})
    void anUnknownClusterVersionCanRiseOnlyIfAMemberRunsTheTarget(String target, int effects) {
        var cluster = new BrokenCluster().serving().serving().withoutData();
        String file =
                "name: prod\nmembers: [{name: etcd1, address: 10.0.0.1}]\netcd: {version: %s}\n".formatted(target);
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.of(ClusterDocument.parse(Path.of("cluster.yaml"), file).spec()));
        var upgrade = UnfinishedOperation.of(UnfinishedOperation.Kind.VERSION, "cluster upgrade " + target, "prod");
        ClusterEvidence evidence =
                cluster.evidence().with(wiped.records().withUnfinished(List.of(upgrade), Optional.empty()));

        assertThat(DiagnosisRules.assess(evidence)
                        .diagnosis()
                        .advice()
                        .getFirst()
                        .sideEffects())
                .hasSize(effects);
    }

    /** The stopped member has the binary of 3.5, like the others. */
    @ParameterizedTest
    @CsvSource({"3.4, ATTENDED", "3.5, UNATTENDED"})
    void aPersonDecidesOnAStartThatRaisesTheClusterVersion(String version, Automation expected) {
        ClusterEvidence stopped =
                new BrokenCluster().serving().serving().stopped(2, 9).evidence();

        Advice step =
                DiagnosisRules.assess(at(version, stopped)).diagnosis().advice().getFirst();

        assertThat(step.action()).isEqualTo(Action.START_MEMBERS);
        assertThat(Automation.of(step)).isEqualTo(expected);
    }

    @Test
    void hostsThatCouldNotBeAskedAreReportedAsNotChecked() {
        ClusterEvidence evidence = wiped.with(
                wiped.records().withUnfinished(List.of(), Optional.of(Failure.of(ExitCode.IO, "permission denied"))));

        assertThat(Observation.notChecked(new EvidenceObservations(evidence).unchecked()))
                .contains("not checked: unfinished changes of other consoles (permission denied)");
    }

    private static ClusterEvidence at(String version, ClusterEvidence evidence) {
        MemberReadings member = SampleReadings.readings(
                1, SampleReadings.status(1, 10), "etcd_cluster_version{cluster_version=\"%s\"} 1".formatted(version));
        return evidence.with(evidence.depth(), Readings.of(List.of(member), Readings.Backups.NONE));
    }
}

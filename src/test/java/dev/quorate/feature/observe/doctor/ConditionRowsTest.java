package dev.quorate.feature.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.log.LogLine;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.diagnosis.rules.BrokenCluster;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConditionRowsTest {
    @Test
    void anErrorThatRecoverHasAStepForIsNotPassedAsChecked() {
        var line = new LogLine(
                LogLine.Level.ERROR,
                "rejected",
                "tls: client didn't provide a certificate",
                Optional.of(LocalRecords.NONE.now()));
        BrokenCluster cluster = new BrokenCluster().serving();
        cluster.runs = new RunEvidence(
                RunReports.NONE,
                Optional.empty(),
                Map.of("etcd1", new RecentErrors(List.of(new RecentErrors.Repeated(line, 3)), 0)));

        ClusterEvidence evidence = cluster.assessment().evidence();
        Assessment found = DiagnosisRules.assess(
                evidence.with(new Depth(Depth.Level.EVERYTHING, Duration.ZERO, Duration.ZERO), Readings.NONE));

        assertThat(new ConditionRows(found).outcomes())
                .filteredOn(outcome -> outcome.id().equals("client-paths"))
                .flatMap(CheckOutcome::findings)
                .singleElement()
                .asString()
                .contains("didn't provide a certificate", "connect with --cert");
    }
}

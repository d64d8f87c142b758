package dev.quorate.feature.observe.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.node.LogLine;
import dev.quorate.cluster.node.RecentErrors;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.rules.BrokenCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadFindingsTest {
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

        assertThat(new LoadFindings(LoadEvidence.NONE, cluster.assessment().diagnosis())
                        .ofPaths()
                        .findings())
                .singleElement()
                .asString()
                .contains("didn't provide a certificate", "connect with --cert");
    }
}

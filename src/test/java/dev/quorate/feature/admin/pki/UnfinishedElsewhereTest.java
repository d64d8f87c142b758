package dev.quorate.feature.admin.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.change.operation.OperationRules;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A colleague has begun to replace certificates, and this machine has none of them. */
class UnfinishedElsewhereTest {

    @TempDir
    private Path home;

    @Test
    void applyingTheClusterFileDoesNotCompleteARenewal() throws IOException {
        KnownCluster cluster = joined();
        var renewal = UnfinishedOperation.of(UnfinishedOperation.Kind.RENEWAL, "pki renew --install", "lab")
                .continuedBy("cluster up lab");
        new OperationJournal(cluster.clusterDirectory()).put(renewal);

        assertThat(OperationRules.of(new ClusterUp(PlanOptions.NONE), renewal, cluster))
                .isEqualTo(OperationRules.Verdict.RUNS_BESIDE);
        assertThat(UnfinishedOperations.of(cluster.clusterDirectory())
                        .getFirst()
                        .commands()
                        .toContinue())
                .startsWith("pki renew --all --install");
    }

    @Test
    void noSecondRotationBegins() throws IOException {
        Files.writeString(joined().clusterDirectory().state(StateFile.ROTATION).path(), "1\n");

        assertThat(new Program(home).scriptFails("pki rotate-ca lab --yes").errorText())
                .contains("started on another machine");
    }

    private KnownCluster joined() {
        KnownCluster cluster = LocalCluster.of(home, 1).known();
        cluster.keep();
        JoinedMembers.keep(cluster.clusterDirectory(), cluster.spec());
        return cluster;
    }
}

package dev.quorate.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.change.journal.StepJournal;
import dev.quorate.change.recovery.RecoveryRecord;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.TlsSwitchRecord;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.model.spec.TlsSwitch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journals that the release with format 7 left when it was killed during a change. */
class StoredJournalsTest {

    @TempDir
    private Path home;

    @BeforeEach
    void copy() throws IOException {
        Release.SEVENTH.copyHome(home, UnaryOperator.identity());
    }

    @Test
    void aShrinkStillHoldsOtherChangesBack() {
        assertThat(new Program(home)
                        .commandFails("cluster grow etcd4=127.0.0.4 shrinking --dry-run")
                        .errorText())
                .contains("cluster shrink etcd3 shrinking");
    }

    @Test
    void aSwitchToTlsKeepsItsPhaseAndItsSteps() {
        ClusterDirectory cluster = cluster("switching");

        assertThat(TlsSwitchRecord.read(cluster).value().map(TlsSwitch::phase)).contains(TlsSwitch.Phase.BOTH_SCHEMES);
        assertThat(new StepJournal(cluster, "cluster up").read())
                .containsEntry(new StepLabel("restart with both schemes", "etcd2"), StepJournal.Progress.BEGUN);
    }

    @Test
    void aRestoreKeepsTheMarkOfItsOldData() {
        assertThat(RecoveryRecord.read(cluster("restoring")).map(RecoveryRecord::mark))
                .contains("20270101T204556Z");
    }

    private ClusterDirectory cluster(String name) {
        return new ClusterDirectory(home.resolve("clusters").resolve(name));
    }

    @Test
    void theFirstCommandConvertsTheDirectory() {
        new Program(home).runCommand("context list");

        assertThat(home.resolve("format")).hasContent("9");
        assertThat(cluster("shrinking").has(StateFile.EARLIER_OPERATIONS)).isFalse();
        assertThat(cluster("shrinking").has(StateFile.TARGET)).isTrue();
    }

    @Test
    void theDirectoryOfANewerReleaseIsRefused() throws IOException {
        Files.writeString(home.resolve("format"), "10\n");

        assertThat(new Program(home).commandFails("cluster show prod").errorText())
                .contains("newer release");
    }
}

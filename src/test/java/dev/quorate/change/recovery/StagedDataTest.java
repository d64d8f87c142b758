package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.change.recovery.StagedData.Progress;
import dev.quorate.change.step.member.DeletedDatabases;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class StagedDataTest {

    private static final Path DATA = Path.of("/var/lib/etcd");
    private static final Path STAGED = Path.of("/var/lib/etcd.restored-now");
    private static final Path PARKED = Path.of("/var/lib/etcd.parked-now");

    private final FakeHost host = new FakeHost("etcd1")
            .answering("mountpoint -q /var/lib/etcd", 1, "", "")
            .answeringBeginning("sh -c", "")
            .withDirectory(DATA, FileAccess.PRIVATE_DIRECTORY);

    @Test
    void writesItsReceiptBetweenTheTwoMoves() throws InterruptedException {
        withData(DATA, "old");

        staged().replace();

        assertThat(String.join("\n", host.changes()))
                .containsSubsequence(
                        "rename " + DATA + "/member",
                        "write " + STAGED + "/parked",
                        "rename " + STAGED + "/data/member");
    }

    @Test
    void movesTheOldDataAsideAndTheNewDataToItsPlace() throws InterruptedException {
        withData(DATA, "old");
        StagedData data = staged();

        assertThat(data.progress()).isEqualTo(Progress.RESTORED);
        data.replace();

        assertThat(data.progress()).isEqualTo(Progress.REPLACED);
        assertThat(host.text(DATA.resolve("member/db"))).isEqualTo("new");
        assertThat(host.text(PARKED.resolve("member/db"))).isEqualTo("old");
        assertThat(data.parked()).containsExactly(PARKED);
    }

    @Test
    void continuesAfterTheOldDataWasMovedAside() throws InterruptedException {
        StagedData data = staged();
        withData(PARKED, "old");
        host.withFile(STAGED.resolve("parked"), "", FileAccess.PRIVATE);

        data.replace();

        assertThat(host.text(DATA.resolve("member/db"))).isEqualTo("new");
        assertThat(host.text(PARKED.resolve("member/db"))).isEqualTo("old");
    }

    /** The host restarted after the old data was moved aside, and with it the member. */
    @Test
    void continuesAfterTheMemberWasStartedWithoutData() throws InterruptedException {
        StagedData data = staged();
        withData(PARKED, "old");
        host.withFile(STAGED.resolve("parked"), "", FileAccess.PRIVATE);
        withData(DATA, "empty");

        data.replace();

        assertThat(host.text(DATA.resolve("member/db"))).isEqualTo("new");
        assertThat(host.text(PARKED.resolve("member/db"))).isEqualTo("old");
        assertThat(host.text(PARKED.resolve("started-without-data/member/db"))).isEqualTo("empty");
    }

    @Test
    void aHalfRestoredDirectoryCountsAsNothing() throws InterruptedException {
        withData(STAGED.resolve("data"), "half");

        assertThat(new StagedData(node(), "now", false).progress()).isEqualTo(Progress.NOTHING);
    }

    @Test
    void staysInsideAMountPoint() throws InterruptedException {
        host.answering("mountpoint -q /var/lib/etcd", "");
        withData(DATA, "old");
        host.withDirectory(DATA.resolve("lost+found"), FileAccess.PRIVATE_DIRECTORY);
        Path staged = DATA.resolve(".restored-now");
        withData(staged.resolve("data"), "new");
        host.withFile(staged.resolve("restored"), "", FileAccess.PRIVATE);

        new StagedData(node(), "now", false).replace();

        assertThat(host.text(DATA.resolve("member/db"))).isEqualTo("new");
        assertThat(host.text(DATA.resolve(".parked-now/member/db"))).isEqualTo("old");
        assertThat(host.files().list(DATA)).contains("lost+found");
    }

    @Test
    void keepsAWriteAheadLogInsideTheDataDirectoryWhereItIs() throws InterruptedException {
        NodeSettings settings =
                NodeSettings.NONE.with(Setting.DATA_DIR, DATA).with(Setting.WAL_DIR, DATA.resolve("log"));
        Node node = TestNode.on(host, settings);

        assertThat(node.logDirectory()).isEqualTo(DATA.resolve("log"));
        assertThat(new StagedData(node, "now", false).log()).hasValue(STAGED.resolve("data/log"));
    }

    @Test
    void neverReplacesTheDataOfARunningMember() throws InterruptedException {
        withData(DATA, "old");
        staged();
        host.withService("etcd.service", State.RUNNING);

        assertThat(new ReplaceData(new StagedData(node(), "now", false)).inspect())
                .isInstanceOf(StepState.UnknownUntil.class);
        assertThat(new StopOldMember(new StagedData(node(), "now", false), node(), new DeletedDatabases(List.of()))
                        .inspect())
                .isInstanceOf(StepState.Needed.class);
    }

    @Test
    void leavesAMemberRunningThatHasItsNewData() throws InterruptedException {
        staged().replace();
        host.withService("etcd.service", State.RUNNING);

        assertThat(new StopOldMember(new StagedData(node(), "now", false), node(), new DeletedDatabases(List.of()))
                        .inspect())
                .isInstanceOf(StepState.Done.class);
    }

    @Test
    void completesAnInterruptedDeletionOfTemporaryFiles() throws InterruptedException {
        host.withDirectory(STAGED, FileAccess.PRIVATE_DIRECTORY);
        RemoveRecoveryFiles step = new RemoveRecoveryFiles(new StagedData(node(), "now", false), true);

        assertThat(step.inspect()).isInstanceOf(StepState.Needed.class);
        step.apply();

        assertThat(step.inspect()).isInstanceOf(StepState.Done.class);
    }

    private StagedData staged() throws InterruptedException {
        withData(STAGED.resolve("data"), "new");
        host.withFile(STAGED.resolve("restored"), "", FileAccess.PRIVATE);
        return new StagedData(node(), "now", false);
    }

    private void withData(Path directory, String content) {
        host.withDirectory(directory, FileAccess.PRIVATE_DIRECTORY)
                .withDirectory(directory.resolve("member"), FileAccess.PRIVATE_DIRECTORY)
                .withFile(directory.resolve("member/db"), content, FileAccess.PRIVATE);
    }

    private Node node() {
        return TestNode.on(host, DATA);
    }
}

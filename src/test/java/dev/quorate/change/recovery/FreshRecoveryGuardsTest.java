package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.change.step.member.DeletedDatabases;
import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.testing.GuardTrial;
import dev.quorate.testing.TestData;
import dev.quorate.testing.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FreshRecoveryGuardsTest {

    private static final Path STAGED = Path.of("/var/lib/etcd.restored-now");

    private final GuardTrial trial = new GuardTrial();
    private final Node node = TestNode.adopted(trial.host());
    private final DeletedDatabases deleted = new DeletedDatabases(List.of());

    @Test
    void dataOfAMemberThatHasStartedIsNotReplaced() {
        restore();

        StepState found = trial.after(ReplaceData.class, () -> new ReplaceData(staged()), trial::startMember);

        assertThat(found).isInstanceOf(StepState.UnknownUntil.class).asString().contains(StopMember.TITLE);
    }

    @Test
    void aMemberThatNowUsesOtherFilesIsNotStopped() {
        trial.startMember();

        StepState found = trial.after(
                StopOldMember.class,
                () -> new StopOldMember(staged(), node, deleted),
                () -> trial.machine().answeringBeginning("sh -c", "other database /srv/member/snap/db\n"));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("wrong files");
    }

    @Test
    void dataIsNotPutBackUnderAUnitThatNowErasesIt() {
        trial.machine().withFile(STAGED.resolve("parked"), "", FileAccess.PRIVATE);

        StepState found = trial.after(
                PutBackData.class,
                () -> new PutBackData(staged(), deleted),
                () -> trial.machine()
                        .answeringBeginning("sh -c", "hook ExecStop /bin/rm\ntext rm -rf /var/lib/etcd\n"));

        assertThat(found).isInstanceOf(StepState.Blocked.class).asString().contains("will delete");
    }

    @Test
    void aMemberThatIsAloneByNowIsNotForced() {
        StepState found = trial.after(
                ForceMember.class,
                () -> new ForceMember(node, "now", null, null),
                () -> trial.withData(() ->
                        Optional.of(TestData.of(7, 5, List.of(new Member(3, "etcd1", List.of(), List.of(), false))))));

        assertThat(found).isInstanceOf(StepState.Done.class);
    }

    @Test
    void restoredDataThatIsNotInPlaceIsNotDeleted() {
        trial.machine()
                .withDirectory(STAGED, FileAccess.PRIVATE_DIRECTORY)
                .withFile(STAGED.resolve("restored"), "", FileAccess.PRIVATE);

        StepState found =
                trial.after(RemoveRecoveryFiles.class, () -> new RemoveRecoveryFiles(staged(), false), this::restore);

        assertThat(found).isInstanceOf(StepState.UnknownUntil.class).asString().contains(ReplaceData.TITLE);
    }

    private StagedData staged() {
        return new StagedData(node, "now", false);
    }

    private void restore() {
        trial.machine()
                .withDirectory(STAGED.resolve("data/member"), FileAccess.PRIVATE_DIRECTORY)
                .withFile(STAGED.resolve("restored"), "", FileAccess.PRIVATE);
    }
}

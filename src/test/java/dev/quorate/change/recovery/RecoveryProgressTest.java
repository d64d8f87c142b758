package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryProgressTest {
    private static final RecoveryProgress.OnHost STAGED =
            new RecoveryProgress.OnHost(StagedData.Progress.RESTORED, false, false);
    private static final RecoveryProgress.OnHost MOVED_ASIDE =
            new RecoveryProgress.OnHost(StagedData.Progress.RESTORED, true, true);
    private static final RecoveryProgress.OnHost REPLACED =
            new RecoveryProgress.OnHost(StagedData.Progress.REPLACED, true, false);

    @Test
    void aReplacementCountsOnlyWhileTheMemberHasThatData() {
        var wiped = new RecoveryProgress.OnHost(StagedData.Progress.REPLACED, true, true);
        var rebuilt =
                new RecoveryProgress.OnHost(StagedData.Progress.REPLACED, true, false, RecoveryProgress.Origin.OTHER);

        assertThat(RecoveryProgress.of(false, List.of(wiped, STAGED)))
                .isEqualTo(RecoveryPhase.OBSOLETE_WHILE_REPLACING);
        assertThat(RecoveryProgress.of(false, List.of(rebuilt, STAGED))).isEqualTo(RecoveryPhase.OBSOLETE);
        assertThat(RecoveryProgress.of(false, List.of(rebuilt, REPLACED))).isEqualTo(RecoveryPhase.OBSOLETE);
        assertThat(RecoveryProgress.of(true, List.of(rebuilt, REPLACED))).isEqualTo(RecoveryPhase.OBSOLETE);
    }

    @Test
    void replacingLastsFromTheFirstRenameToTheLast() {
        assertThat(RecoveryProgress.of(false, List.of(STAGED, STAGED))).isEqualTo(RecoveryPhase.PREPARING);
        assertThat(RecoveryProgress.of(false, List.of(MOVED_ASIDE, STAGED))).isEqualTo(RecoveryPhase.REPLACING);
        assertThat(RecoveryProgress.of(false, List.of(REPLACED, MOVED_ASIDE))).isEqualTo(RecoveryPhase.REPLACING);
        assertThat(RecoveryProgress.of(false, List.of(REPLACED, REPLACED))).isEqualTo(RecoveryPhase.STARTING);
    }
}

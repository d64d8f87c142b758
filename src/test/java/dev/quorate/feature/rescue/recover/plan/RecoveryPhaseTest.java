package dev.quorate.feature.rescue.recover.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryPhaseTest {
    private static final RecoveryPhase.OnHost STAGED =
            new RecoveryPhase.OnHost(StagedData.Progress.RESTORED, false, false);
    private static final RecoveryPhase.OnHost MOVED_ASIDE =
            new RecoveryPhase.OnHost(StagedData.Progress.RESTORED, true, true);
    private static final RecoveryPhase.OnHost REPLACED =
            new RecoveryPhase.OnHost(StagedData.Progress.REPLACED, true, false);

    @Test
    void replacingLastsFromTheFirstRenameToTheLast() {
        assertThat(RecoveryPhase.of(false, List.of(STAGED, STAGED))).isEqualTo(RecoveryPhase.PREPARING);
        assertThat(RecoveryPhase.of(false, List.of(MOVED_ASIDE, STAGED))).isEqualTo(RecoveryPhase.REPLACING);
        assertThat(RecoveryPhase.of(false, List.of(REPLACED, MOVED_ASIDE))).isEqualTo(RecoveryPhase.REPLACING);
        assertThat(RecoveryPhase.of(false, List.of(REPLACED, REPLACED))).isEqualTo(RecoveryPhase.STARTING);
    }
}

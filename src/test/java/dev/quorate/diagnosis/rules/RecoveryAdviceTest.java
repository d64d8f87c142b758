package dev.quorate.diagnosis.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.recovery.RecoveryPhase;
import dev.quorate.change.recovery.UnfinishedRecovery;
import dev.quorate.cluster.advice.Advice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryAdviceTest {
    private static final String LINE = "recover restore /a.db prod";

    private final BrokenCluster stopped =
            new BrokenCluster().stopped(2, 9).stopped(2, 9).stopped(2, 9);
    private Duration age = Duration.ofMinutes(5);
    private Optional<String> holder = Optional.empty();

    @Test
    void offersToStartTheOldClusterWhileNoDataIsReplaced() {
        assertThat(commands(stopped, RecoveryPhase.PREPARING)).containsExactly("cluster up prod --start-only", LINE);
    }

    @Test
    void prefersStartingTheMembersToARestoreThatWasLeftHoursAgo() {
        age = Duration.ofHours(5);

        assertThat(commands(stopped, RecoveryPhase.PREPARING)).containsExactly("cluster up prod --start-only", LINE);
        assertThat(stopped.diagnosis().advice().getLast().conditional()).isTrue();
    }

    @Test
    void neverStartsMembersWithOldAndNewDataTogether() {
        assertThat(commands(new BrokenCluster().foreign().stopped(2, 9).stopped(2, 9), RecoveryPhase.REPLACING))
                .containsExactly(LINE, "recover abort prod");
        assertThat(commands(new BrokenCluster().foreign().stopped(2, 9).off(), RecoveryPhase.REPLACING, "etcd3"))
                .containsExactly("", LINE + " --without etcd3");
    }

    @Test
    void beginsAgainIfAHalfDoneRestoreCannotBeContinued() {
        assertThat(commands(
                        new BrokenCluster().foreign().stopped(2, 9).stopped(2, 9),
                        RecoveryPhase.OBSOLETE_WHILE_REPLACING))
                .containsExactly("recover restore FILE prod");
    }

    @Test
    void prefersTheDataOfAMajorityThatServesAgain() {
        assertThat(commands(new BrokenCluster().serving().serving().foreign(), RecoveryPhase.REPLACING))
                .hasSize(2)
                .endsWith(LINE);
        assertThat(commands(new BrokenCluster().serving().serving().serving(), RecoveryPhase.REPLACING))
                .isEmpty();
    }

    @Test
    void doesNotOfferALineThatMayRestoreOnceMore() {
        assertThat(commands(stopped, RecoveryPhase.OBSOLETE)).containsExactly("cluster up prod --start-only");
        assertThat(commands(new BrokenCluster().serving().serving().off(), RecoveryPhase.STARTING, "etcd3"))
                .doesNotContain(LINE);
    }

    @Test
    void firstRepairsWhatWouldStopTheRecoveryAgain() {
        var full = new BrokenCluster()
                .serving("memberID:1 alarm:NOSPACE ")
                .serving()
                .serving();

        assertThat(commands(full, RecoveryPhase.STARTING)).containsExactly("space recover --context prod", LINE);
    }

    @Test
    void waitsForARecoveryThatIsStillRunning() {
        holder = Optional.of("recover restore of ada");

        assertThat(commands(stopped, RecoveryPhase.REPLACING)).containsExactly("");
    }

    private List<String> commands(BrokenCluster cluster, RecoveryPhase phase, String... silent) {
        var recovery = new UnfinishedRecovery("recover restore /a.db", age, phase, List.of(silent), holder);
        return cluster.during(recovery).diagnosis().advice().stream()
                .map(Advice::command)
                .toList();
    }
}

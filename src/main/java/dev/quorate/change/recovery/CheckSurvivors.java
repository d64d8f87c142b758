package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.LocalSpace;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Refuses to go on, before any member is stopped, if the cluster is not lost, if it has served again since an interrupted
 * recovery, or if this machine has no room for the surviving data.
 *
 * @param data which an interrupted recovery may have made
 * @param justRead what {@code choice} has found a moment ago
 * @param seen receives the member whose data will be used
 */
record CheckSurvivors(SurvivorChoice choice, SurvivingData data, Optional<Survivors> justRead, Consumer<Survivor> seen)
        implements CheckStep {
    /** For the entries of the log that the database does not have yet. */
    private static final long ROOM_FOR_LOG = 16 << 20;

    @Override
    public StepLabel label() {
        return new StepLabel("check surviving data", choice.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Survivors survivors = justRead.isPresent() ? justRead.get() : choice.read();
        if (data.exists()) {
            return outdated(survivors).orElseGet(StepState::done);
        }
        survivors.found().stream().findFirst().ifPresent(seen);
        return choice.refusal(survivors).orElseGet(() -> room(survivors.found().getFirst()));
    }

    /** Data that stays on its host is downloaded only when the cluster serves again, so a lack of room need not delay that. */
    private StepState room(Survivor best) {
        long size = best.data().database().map(MemberDatabase::size).orElse(0L) + ROOM_FOR_LOG;
        Optional<String> shortage =
                LocalSpace.shortage(data.file(), size).map("this machine has no room for the surviving data: "::concat);
        if (shortage.isEmpty() || (data.staysOn(best.node()) && best.data().startable())) {
            return StepState.done("", shortage.stream().toList());
        }
        return StepState.blocked(
                shortage.get(),
                "free some space there, or make %s a link to a directory on another disk"
                        .formatted(data.file().getParent()));
    }

    /** Members may have their new data already, which is of another cluster. */
    private Optional<StepState> outdated(Survivors survivors) {
        return SalvagedLog.with(data.file())
                .filter(saved -> survivors.found().stream().anyMatch(member -> saved.isOutdatedBy(member.data())))
                .map(_ -> StepState.blocked(
                        "the cluster has been running again since its data was saved"
                                + (Files.exists(data.file()) ? " in " + data.file() : ""),
                        "to start over with its current data, run 'recover abort %1$s' and then 'recover %1$s'"
                                .formatted(choice.name())));
    }
}

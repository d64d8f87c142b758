package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.backup.salvage.LogReplay;
import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes a snapshot of the data of the member that has most, without changing its data directory. */
final class SalvageData extends InformedStep<Survivors> {

    static final String TITLE = "read surviving data";

    private final SurvivorChoice choice;
    private final Path file;
    private final HostRestoreTools tools;
    private final Consumer<Survivors> seen;
    private Optional<VerifiedSnapshot> salvaged = Optional.empty();
    private Optional<String> regained = Optional.empty();

    /**
     * @param file the snapshot to write on the operator's machine
     * @param seen receives what is left of the cluster
     */
    SalvageData(SurvivorChoice choice, Path file, HostRestoreTools tools, Consumer<Survivors> seen) {
        this.tools = tools;
        this.choice = choice;
        this.file = file;
        this.seen = seen;
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, choice.cluster());
    }

    /** Once the snapshot exists, members may have their new data, which must not be compared. */
    @Override
    protected Survivors find() throws InterruptedException {
        return Files.exists(file) ? new Survivors(List.of(), List.of(), choice.voters()) : choice.read();
    }

    @Override
    protected StepState judge(Survivors survivors) {
        if (Files.exists(file)) {
            return StepState.done("saved as " + file);
        }
        seen.accept(survivors);
        Optional<StepState> refusal = choice.refusal(survivors);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Survivor best = survivors.found().getFirst();
        List<String> changes = new ArrayList<>(survivors.losses());
        Optional<UsablePart> part = best.data().part();
        changes.add("copy the %sdata of %s on its host"
                .formatted(part.isPresent() ? "undamaged " : "", best.node().name()));
        part.flatMap(UsablePart::other).ifPresent(other -> changes.add("copy " + other.text() + " there"));
        if (part.map(UsablePart::usesLog).orElse(true)) {
            changes.add("apply the %s to the copy, with etcd disconnected from the network"
                    .formatted(part.isPresent() ? "undamaged log entries" : "entire log"));
        }
        changes.add("save the result as the snapshot " + file);
        return StepState.needed(best.described() + "; later writes are lost", changes);
    }

    @Override
    protected void change(Survivors survivors) throws InterruptedException {
        Survivor best = survivors.found().getFirst();
        SalvagedLog.of(best.data()).keepWith(file);
        salvaged = Optional.of(new DataSalvage(best, tools).replay().saveTo(file, choice.baseOf(best)));
        regained = LogReplay.regained(best.data(), file);
    }

    /** The snapshot, which an interrupted recovery may have made. */
    VerifiedSnapshot salvaged() {
        return salvaged.orElseGet(() -> VerifiedSnapshot.of(file));
    }

    @Override
    public List<String> notes() {
        return Stream.concat(regained.stream(), Stream.of("the surviving data was saved in " + file))
                .toList();
    }
}

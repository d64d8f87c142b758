package dev.quorate.change.recovery;

import dev.quorate.backup.salvage.LogReplay;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes the {@link SurvivingData} of the member that has most, without changing its data directory. */
final class SalvageData extends InformedStep<Survivors> {

    static final String TITLE = "read surviving data";

    private final SurvivorChoice choice;
    private final SurvivingData data;
    private final HostRestoreTools tools;
    private final Consumer<Survivors> seen;
    private final List<Survivor> earlier;

    private List<String> result = List.of();
    private String limit = "";

    /**
     * @param earlier what the preview has found
     * @param seen receives what is left of the cluster
     */
    SalvageData(
            SurvivorChoice choice,
            SurvivingData data,
            HostRestoreTools tools,
            List<Survivor> earlier,
            Consumer<Survivors> seen) {
        this.earlier = earlier;
        this.tools = tools;
        this.choice = choice;
        this.data = data;
        this.seen = seen;
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, choice.name());
    }

    /** Once the snapshot exists, members may have their new data, which must not be compared. */
    @Override
    protected Survivors find() throws InterruptedException {
        return data.exists() ? Survivors.NONE : choice.read(earlier);
    }

    @Override
    protected StepState judge(Survivors survivors) throws InterruptedException {
        if (data.exists()) {
            return StepState.done("saved");
        }
        seen.accept(survivors);
        Optional<StepState> refusal = choice.refusal(survivors);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Survivor best = survivors.found().getFirst();
        List<Change> changes = new ArrayList<>(Change.all(survivors.losses()));
        if (best.data().part().isPresent() && survivors.salvaged().isEmpty()) {
            knownLoss(best).forEach(loss -> changes.add(new Change.LosingChange(loss)));
        }
        changes.addAll(Change.all(procedure(best)));
        return StepState.needed(best.described() + "; later writes are lost", changes);
    }

    private List<String> procedure(Survivor best) {
        List<String> changes = new ArrayList<>();
        Optional<UsablePart> part = best.data().part();
        changes.add("copy the %sdata of %s on its host"
                .formatted(part.isPresent() ? "undamaged " : "", best.node().name()));
        part.flatMap(UsablePart::other).ifPresent(other -> changes.add("copy " + other.text() + " there"));
        if (part.map(UsablePart::usesLog).orElse(true)) {
            changes.add("apply the %s to the copy, with etcd disconnected from the network"
                    .formatted(part.isPresent() ? "undamaged log entries" : "entire log"));
        }
        changes.add(
                data.staysOn(best.node())
                        ? "keep the result on that host"
                        : "save the result as the snapshot " + data.file());
        return changes;
    }

    /** What the damaged files of {@code best} show that the data which is used lacks. */
    private static List<String> knownLoss(Survivor best) throws InterruptedException {
        long kept = best.data().kept().index();
        Optional<String> loss = best.files().lossAfter(kept);
        String hint = loss.isPresent() && best.files().storedIndex() > kept
                ? "; the damaged database goes further, and --salvage uses it"
                : "";
        return loss.stream().map(text -> text + hint).toList();
    }

    /** To apply the end of the log, etcd also reads the files that were skipped here. If they are damaged, the rest can still be saved. */
    @Override
    protected void change(Survivors survivors) throws InterruptedException {
        try {
            save(survivors);
        } catch (OperatorException e) {
            if (!survivors.found().getFirst().data().isUnexamined()
                    || e.failure().exitCode() != ExitCode.ERROR) {
                throw e;
            }
            Survivors examined = choice.read();
            if (examined.found().stream().allMatch(each -> each.data().startable())
                    || choice.refusal(examined).isPresent()) {
                throw e;
            }
            seen.accept(examined);
            save(examined);
        }
    }

    private void save(Survivors survivors) throws InterruptedException {
        Survivor best = survivors.found().getFirst();
        SalvagedLog.of(best.data()).keepWith(data.file());
        Path list = data.file().resolveSibling(data.name() + LossList.SUFFIX);
        survivors.salvaged().ifPresent(loss -> LossList.write(loss, list));

        long revision = data.save(best.node(), new DataSalvage(best, tools).replay(), choice.baseOf(best));
        List<String> notes = new ArrayList<>();
        survivors
                .salvaged()
                .map(loss -> "warning: %s; the full list is in %s".formatted(loss.headline(), list))
                .or(() -> LogReplay.regained(best.data(), revision))
                .ifPresent(notes::add);
        if (best.data().part().isPresent() && survivors.salvaged().isEmpty()) {
            limit = SalvageReport.limitOf(best.data());
            notes.add(limit);
            knownLoss(best).forEach(loss -> notes.add("warning: " + loss));
        }
        result = notes;
    }

    @Override
    public List<String> details() {
        return List.of(limit, data.savedNote());
    }

    @Override
    public List<String> notes() {
        List<String> notes = new ArrayList<>(result);
        if (Files.exists(data.file())) {
            notes.add(data.savedNote());
        }
        return notes;
    }
}

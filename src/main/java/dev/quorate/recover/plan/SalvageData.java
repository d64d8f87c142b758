package dev.quorate.recover.plan;

import dev.quorate.plan.InformedStep;
import dev.quorate.plan.StepState;
import dev.quorate.provision.node.Node;
import dev.quorate.snapshot.VerifiedSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes a snapshot of the data of the member that has most, without changing its data directory. */
final class SalvageData extends InformedStep<Survivors> {

    static final String TITLE = "read surviving data";

    private final String cluster;
    private final List<Node> nodes;
    private final int voters;
    private final Path file;
    private final Consumer<Survivors> seen;
    private Optional<VerifiedSnapshot> salvaged = Optional.empty();

    /**
     * @param voters number of members that the lost cluster had
     * @param file the snapshot to write on the operator's machine
     * @param seen receives what is left of the cluster
     */
    SalvageData(String cluster, List<Node> nodes, int voters, Path file, Consumer<Survivors> seen) {
        this.cluster = cluster;
        this.nodes = List.copyOf(nodes);
        this.voters = voters;
        this.file = file;
        this.seen = seen;
    }

    @Override
    public String title() {
        return TITLE;
    }

    @Override
    public String target() {
        return cluster;
    }

    /** Once the snapshot exists, members may have their new data, which must not be compared. */
    @Override
    protected Survivors find() throws InterruptedException {
        return Files.exists(file) ? new Survivors(List.of(), List.of(), voters) : Survivors.of(nodes, voters);
    }

    @Override
    protected StepState judge(Survivors survivors) {
        if (Files.exists(file)) {
            return StepState.done("saved as " + file);
        }
        seen.accept(survivors);
        if (survivors.found().isEmpty()) {
            List<String> reasons = new ArrayList<>(List.of("no member has data that etcd can start with"));
            reasons.addAll(survivors.losses());
            return StepState.blocked(String.join("; ", reasons), "restore a snapshot: recover restore FILE " + cluster);
        }
        Optional<StepState> refusal = survivors.refusal(cluster);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Survivor best = survivors.found().getFirst();
        List<String> changes = new ArrayList<>(survivors.losses());
        changes.add("copy the data of %s on its host".formatted(best.node().name()));
        changes.add("apply the whole log to the copy, with etcd cut off from the network");
        changes.add("save a snapshot of it as " + file);
        return StepState.needed(best.described() + "; later writes are lost", changes);
    }

    @Override
    protected void change(Survivors survivors) throws InterruptedException {
        Survivor best = survivors.found().getFirst();
        SalvagedLog.of(best.data()).keepWith(file);
        salvaged = Optional.of(new DataSalvage(best).saveTo(file));
    }

    /** The snapshot, which an interrupted recovery may have made. */
    VerifiedSnapshot salvaged() {
        return salvaged.orElseGet(() -> VerifiedSnapshot.of(file));
    }

    @Override
    public List<String> notes() {
        return List.of("the surviving data is saved in " + file);
    }
}

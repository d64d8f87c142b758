package dev.quorate.change.recovery;

import dev.quorate.backup.salvage.BaseSnapshots;
import dev.quorate.backup.salvage.CombinedData;
import dev.quorate.backup.salvage.SalvageSource;
import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.data.DataRanking;
import dev.quorate.cluster.data.Exclusion;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.OtherDatabase;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The members whose data a new cluster may be made from.
 *
 * @param from the member that the operator has chosen, whatever the others have
 * @param snapshots those that a member's log may continue
 * @param salvage empty if a damaged database is not to be rebuilt
 */
record SurvivorChoice(
        KnownCluster cluster,
        List<Node> nodes,
        KnownMembership known,
        Optional<String> from,
        BaseSnapshots snapshots,
        Optional<PageSalvage> salvage) {

    SurvivorChoice {
        nodes = List.copyOf(nodes);
    }

    String name() {
        return cluster.name();
    }

    Survivors read() throws InterruptedException {
        return read(List.of());
    }

    /** @param earlier what this command has found before it stopped the members */
    Survivors read(List<Survivor> earlier) throws InterruptedException {
        if (from.isPresent()) {
            return chosen(earlier);
        }
        List<Survivor> all = new ArrayList<>(Survivor.among(nodes, earlier));
        List<Survivor> current =
                all.stream().filter(DataRanking.of(all, known)::isCurrent).toList();
        List<SalvageSource> best = combined(current).best();
        for (int index = 0; index < current.size(); index++) {
            Survivor member = current.get(index);
            all.set(
                    all.indexOf(member),
                    new Survivor(member.node(), best.get(index).data()));
        }
        Survivors found = Survivors.of(all, known);
        return found.haveQuorum() ? found : salvaged(all, known, combined(current), best);
    }

    /** {@code members}, of which one has a rebuilt database if it then has more than {@code best}. */
    private Survivors salvaged(
            List<Survivor> members, KnownMembership membership, CombinedData files, List<SalvageSource> best)
            throws InterruptedException {
        Optional<PageSalvage.Rescued> rescued =
                salvage.isPresent() ? salvage.get().of(files, best) : Optional.empty();
        if (rescued.isEmpty()) {
            return Survivors.of(members, membership);
        }
        SalvageSource source = rescued.get().member();
        Survivors with = Survivors.of(
                members.stream()
                        .map(each ->
                                each.member().equals(source.name()) ? new Survivor(each.node(), source.data()) : each)
                        .toList(),
                membership);
        boolean used = with.ranking()
                .best()
                .filter(first -> first.member().equals(source.name()))
                .isPresent();
        return used ? with.with(rescued.get().loss()) : Survivors.of(members, membership);
    }

    /** The operator's choice overrides every exclusion but that for damage. */
    private Survivors chosen(List<Survivor> earlier) throws InterruptedException {
        List<Survivor> named = named(from, earlier);
        List<Survivor> chosen = new ArrayList<>();
        for (Survivor member : named) {
            CombinedData others = combined(member.data().mayGainByOtherDatabase() ? Survivor.among(nodes) : List.of());
            chosen.add(
                    new Survivor(member.node(), others.bestFor(member.files()).data()));
        }
        return salvaged(
                chosen,
                KnownMembership.of(1),
                combined(named),
                chosen.stream().map(Survivor::files).toList());
    }

    private List<Survivor> named(Optional<String> name, List<Survivor> earlier) throws InterruptedException {
        return Survivor.among(
                nodes.stream()
                        .filter(node -> name.equals(Optional.of(node.name())))
                        .toList(),
                earlier);
    }

    /** What has the database that the log of {@code survivor} continues, if that is not its own. */
    CombinedData baseOf(Survivor survivor) throws InterruptedException {
        return combined(named(survivor.data().part().flatMap(UsablePart::other).map(OtherDatabase::name), List.of()));
    }

    private CombinedData combined(List<Survivor> members) {
        return new CombinedData(members.stream().map(Survivor::files).toList(), snapshots);
    }

    /** Why no new cluster may be made from {@code found}; empty if one may. */
    Optional<StepState> refusal(Survivors found) {
        if (found.found().isEmpty()) {
            String nobody = from.map(member -> member + " has no").orElse("no member has");
            List<String> reasons = new ArrayList<>(List.of(nobody + " data that etcd can start with"));
            reasons.addAll(found.losses());
            boolean damaged = found.ranking().excluded().stream().anyMatch(each -> each.reason() == Exclusion.DAMAGED);
            String otherwise =
                    damaged && salvage.filter(pages -> !pages.acceptsLoss()).isPresent()
                            ? "; or add --salvage to see which keys the damaged files still have"
                            : "";
            return Optional.of(StepState.blocked(
                    String.join("; ", reasons),
                    from.isPresent()
                            ? Hint.diagnose("to see the data of each member, run: recover " + name() + otherwise)
                            : Hint.fix("restore a snapshot: recover restore FILE " + name() + otherwise)));
        }
        return from.isPresent()
                ? Optional.empty()
                : found.refusal(name(), FailureAdvice.forIntactMajority(cluster))
                        .or(() -> deposed(found));
    }

    /** The best data that is left may be that of a leader which was cut off, while a damaged member has what was committed instead. */
    private Optional<StepState> deposed(Survivors found) {
        Survivor best = found.found().getFirst();
        return found.ranking().excluded().stream()
                .filter(each -> each.reason() == Exclusion.DAMAGED)
                .map(DataRanking.Excluded::copy)
                .filter(newer -> newer.data().clusterId() == best.data().clusterId()
                        && best.data().mayBeDeposedBy(newer.data()))
                .findFirst()
                .map(newer -> StepState.blocked(
                        "the last writes of %s may never have been committed, because the damaged member %s has followed a later leader"
                                .formatted(best.member(), newer.member()),
                        Hint.fix("add --salvage to use the newer log, or --from %s to use the older data"
                                .formatted(best.member()))));
    }
}

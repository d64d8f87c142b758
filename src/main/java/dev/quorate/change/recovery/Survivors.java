package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.cluster.data.DataRanking;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the {@link DataRanking} of its members means for the recovery of a lost cluster.
 *
 * @param voters number of members that the cluster had
 * @param salvaged the loss of the best one, if its database was salvaged and is not exact
 */
record Survivors(DataRanking<Survivor> ranking, int voters, Optional<SalvageReport> salvaged) {
    static final Survivors NONE = of(List.of(), KnownMembership.of(1));

    static Survivors of(List<Survivor> members, KnownMembership known) {
        DataRanking<Survivor> ranking = DataRanking.of(members, known);
        return new Survivors(
                ranking,
                members.stream()
                        .filter(ranking::isCurrent)
                        .map(Survivor::data)
                        .sorted(DataDirectory.BEST_FIRST)
                        .mapToInt(DataDirectory::voters)
                        .filter(number -> number > 0)
                        .findFirst()
                        .orElse(known.joined()),
                Optional.empty());
    }

    Survivors with(Optional<SalvageReport> loss) {
        return new Survivors(ranking, voters, loss);
    }

    /** The one with most data comes first. */
    List<Survivor> found() {
        return ranking.usable();
    }

    /** Whether the most complete log that is left ends before that of {@code earlier}. */
    boolean haveLessThan(Survivors earlier) {
        return last().compareTo(earlier.last()) < 0;
    }

    private LogPosition last() {
        return ranking.best().map(survivor -> survivor.data().kept()).orElse(LogPosition.START);
    }

    /** What is wrong with the data that is used, and why that of other members is not. */
    List<String> losses() {
        return Stream.concat(ranking.best().flatMap(Survivor::doubt).stream(), unused().stream())
                .toList();
    }

    /** The data that a salvage could not save, and that of members which cannot be used. */
    List<String> unused() {
        Optional<UsablePart> part = ranking.best().flatMap(best -> best.data().part());
        Stream<String> unused = ranking.excluded().stream()
                .filter(each -> part.filter(
                                found -> found.isRebuiltFrom(each.copy().member()))
                        .isEmpty())
                .map(each -> "the data of %s, up to index %d, cannot be used: %s"
                        .formatted(each.copy().member(), each.copy().data().lastIndex(), each.text()));
        Stream<String> inexact =
                salvaged.stream().flatMap(loss -> Stream.concat(Stream.of(loss.headline()), loss.summary().stream()));
        return Stream.concat(inexact, unused).toList();
    }

    /**
     * Why no new cluster may be made from them; empty if one may.
     *
     * @param ifNotLost the remedy if they have a quorum
     */
    Optional<StepState> refusal(String cluster, String ifNotLost) {
        if (ranking.isAmbiguous()) {
            return Optional.of(StepState.blocked(
                    "the members have data from different clusters: " + clusters(),
                    "if a recovery was interrupted, continue with the snapshot that it saved: 'recover restore"
                            + " survivor-TIME.db --context " + cluster
                            + "'; if another etcd ran on one of the hosts, move its data aside"));
        }
        return haveQuorum()
                ? Optional.of(StepState.blocked(
                        "the cluster is not lost: %d of %d members have their data".formatted(votes(), voters),
                        ifNotLost))
                : Optional.empty();
    }

    private String clusters() {
        return found().stream()
                .map(survivor -> survivor.node().name() + " (cluster "
                        + Long.toHexString(survivor.data().clusterId()) + ")")
                .collect(Collectors.joining(", "));
    }

    /** Whether they can elect a leader: then the cluster is not lost, but only stopped. */
    boolean haveQuorum() {
        return votes() >= Quorum.majorityOf(voters);
    }

    /** Copies of one member have one vote between them. */
    private long votes() {
        return found().stream()
                .filter(survivor ->
                        survivor.data().startable() && !survivor.data().isLearner())
                .filter(survivor ->
                        !isBlank(survivor.data()) && !survivor.data().isOfRemovedMember())
                .map(survivor -> survivor.data().memberId())
                .distinct()
                .count();
    }

    /** A member without data creates a log with its first ID if it starts while no other member responds, as during our own stop. */
    private boolean isBlank(DataDirectory data) {
        DataDirectory best = found().getFirst().data();
        return data.revision() <= 1 && data.logEndsBefore(best) && (best.revision() > 1 || data.lastTerm() <= 1);
    }
}

package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.ForcedStart;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * Refuses to use {@code force-new-cluster} on the original data of a member unless the cluster is lost, no other member has more
 * data, and its release of etcd has no known problem with that option.
 *
 * @param nodes the members whose hosts answer
 * @param voters number of members that the cluster had, if the data does not tell
 */
record CheckInPlace(KnownCluster known, Node member, List<Node> nodes, int voters) implements CheckStep {
    /** Older releases did not get the fixes. */
    private static final EtcdVersion OLDEST = new EtcdVersion(3, 5, 0);

    private String cluster() {
        return known.name();
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check surviving data", cluster());
    }

    /** Why {@code version} must not be started with the option on data that matters; empty if it may. */
    static Optional<String> unfit(EtcdVersion version) {
        if (!version.atLeast(OLDEST)) {
            return Optional.of("force-new-cluster does not remove learners, and may fail to remove other members");
        }
        return Advisories.known().concerning(List.of(version)).stream()
                .filter(advisory -> advisory.isBroughtAboutBy("force-new-cluster"))
                .map(Advisory::what)
                .findFirst();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<StepState.Blocked> elsewhere = OpenFiles.of(member).refusal();
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        Optional<String> obstacle = obstacle(member);
        return obstacle.isPresent()
                ? StepState.blocked(obstacle.get(), "run the command without --in-place")
                : judge(Survivors.of(Survivor.among(nodes), KnownMembership.of(known, nodes)));
    }

    /** Why {@code member} cannot be started with the option, whatever its data. */
    static Optional<String> obstacle(Node member) throws InterruptedException {
        Optional<String> obstacle =
                member.runtime().lifeCycle().forcedStart(member).flatMap(ForcedStart::obstacle);
        if (obstacle.isPresent()) {
            return obstacle;
        }
        EtcdVersion version =
                member.programs().mayDiffer() ? member.programs().version().orElse(member.version()) : member.version();
        return unfit(version).map(problem -> "in etcd " + version + ", " + problem);
    }

    private StepState judge(Survivors left) {
        Optional<Survivor> own = left.found().stream()
                .filter(each -> each.node().name().equals(member.name()))
                .filter(each -> each.data().startable() && !each.data().isOfRemovedMember())
                .findFirst();
        if (own.isEmpty()) {
            return StepState.blocked(
                    member.name() + " has no data that etcd can start with", "run the command without --in-place");
        }
        Survivor best = left.found().getFirst();
        if (best.data().kept().compareTo(own.get().data().kept()) > 0) {
            return StepState.blocked(
                    best.described() + ", which is more than " + member.name() + " has",
                    best.data().startable()
                            ? "run recover force-new-cluster %s --in-place %s"
                                    .formatted(cluster(), best.node().name())
                            : "run the command without --in-place");
        }
        // A member that was forced before knows only itself, but the others may still have their quorum.
        Survivors all = left.voters() == 1 ? new Survivors(left.ranking(), voters, left.salvaged()) : left;
        return all.refusal(cluster(), FailureAdvice.forIntactMajority(known))
                .orElseGet(() -> StepState.done(own.get().described(), left.losses()));
    }
}

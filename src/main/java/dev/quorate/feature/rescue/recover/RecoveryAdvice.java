package dev.quorate.feature.rescue.recover;

import dev.quorate.base.time.DurationText;
import dev.quorate.feature.rescue.recover.plan.UnfinishedRecovery;
import dev.quorate.session.health.Advice;
import dev.quorate.session.health.ClusterCondition;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds an unfinished recovery to an assessment. Its line is recommended first only where it cannot cost writes that the operator
 * has not given up already: the cluster may have served since.
 *
 * @param found the assessment without regard to the recovery
 */
record RecoveryAdvice(Assessment found, UnfinishedRecovery recovery) {
    /** An older recovery that has changed no data was probably given up, and the members may be down for another reason. */
    private static final Duration RECENT = Duration.ofHours(1);

    private static final String LOSS = "replaces the data of the members; writes that the new data lacks are lost";

    /** With these, the new cluster cannot be verified. */
    private static final Set<ClusterCondition> REPAIRED_FIRST = Set.of(
            ClusterCondition.NO_SPACE,
            ClusterCondition.WRITES_HANG,
            ClusterCondition.CORRUPT,
            ClusterCondition.DAMAGED_MEMBER,
            ClusterCondition.DISK_FULL,
            ClusterCondition.NETWORK_SPLIT,
            ClusterCondition.CERTIFICATES_EXPIRED);

    Assessment assess() {
        if (recovery.holder().isPresent()) {
            return new Assessment(
                    found.evidence(),
                    ClusterCondition.RECOVERING,
                    List.of("running now: " + recovery.holder().get()),
                    List.of(new Advice("", "wait until it ends, then run recover again")));
        }
        return switch (recovery.phase()) {
            case PREPARING -> preparing();
            case REPLACING -> replacing();
            case STARTING -> starting();
            case VERIFIED ->
                last("the new cluster was complete", "deletes its temporary files; " + Advice.NOTHING_LOST);
            case IN_PLACE -> inPlace();
            case OBSOLETE_WHILE_REPLACING -> serves() ? obsolete() : beginAgain();
            case OBSOLETE -> obsolete();
        };
    }

    private Assessment preparing() {
        String state = "no data was replaced yet";
        return found.evidence().tooFewRun() && recovery.age().compareTo(RECENT) < 0
                ? first(state, "continues it: " + LOSS, found.advice())
                : last(state + "; to give it up, run " + abort(), "only if you still want it: " + LOSS);
    }

    /** The usual advice is left out while nothing serves: it would start members of two clusters, or use the old data. */
    private Assessment replacing() {
        String state = "only some members have their new data";
        if (found.condition() == ClusterCondition.HEALTHY) {
            return obsolete();
        }
        if (serves()) {
            return last(state, "only if you still want it: " + LOSS);
        }
        if (recovery.silent().isEmpty()) {
            return first(
                    state,
                    "continues it: " + LOSS,
                    List.of(new Advice(
                            abort(), "gives it up, and puts the old data back unless a majority has the new")));
        }
        String without = RebuildAdvice.without(recovery.silent());
        return with(
                ClusterCondition.RECOVERING,
                state,
                Stream.of(
                        startHosts(),
                        new Advice(
                                line() + without, "only if those hosts are gone for good: begins again, and " + LOSS)));
    }

    private Assessment starting() {
        String state = "all members have their new data";
        String effect = "starts and verifies the new cluster; " + Advice.NOTHING_LOST;
        return REPAIRED_FIRST.contains(found.condition())
                ? last(state, "after that repair: " + effect)
                : first(state, effect, found.advice());
    }

    private Assessment inPlace() {
        return found.condition() == ClusterCondition.HEALTHY
                ? last(
                        "all members serve; to give it up, run " + abort(),
                        "completes it, if it had made one member the only one")
                : first(
                        "not all members may have joined again",
                        "continues it; the other members copy the data of that one",
                        found.advice());
    }

    private boolean serves() {
        return found.evidence().quorum() || found.condition() == ClusterCondition.LOCKED_OUT;
    }

    private Assessment beginAgain() {
        RebuildAdvice rebuilding = new RebuildAdvice(found.evidence());
        Advice any = new Advice(
                "recover restore FILE" + found.evidence().scope() + rebuilding.without(),
                "begins again with the snapshot that it used, or another; " + LOSS);
        return with(
                ClusterCondition.RECOVERING,
                "only some members have their new data, and it cannot be continued: it is too old, or its snapshot or the members have changed",
                Stream.concat(Stream.of(any), rebuilding.restore().stream()));
    }

    private Assessment obsolete() {
        return with(
                found.condition(),
                "it cannot be continued: it is too old, or its snapshot, the members or their data have changed; to give it up, run "
                        + abort(),
                found.advice().stream());
    }

    private Assessment first(String state, String effect, List<Advice> others) {
        if (!recovery.silent().isEmpty()) {
            return last(state, effect);
        }
        return with(
                ClusterCondition.RECOVERING,
                state,
                Stream.concat(
                        Stream.of(new Advice(line(), effect)),
                        others.stream().filter(other -> !other.command().equals(line()))));
    }

    /** What the line would do is not known while a host does not answer. */
    private Assessment last(String state, String effect) {
        Advice advice = recovery.silent().isEmpty() ? new Advice(line(), effect) : startHosts();
        return with(found.condition(), state, Stream.concat(found.advice().stream(), Stream.of(advice)));
    }

    private Advice startHosts() {
        return new Advice(
                "",
                "to continue the recovery, make the hosts of " + String.join(", ", recovery.silent())
                        + " reachable, then run recover again");
    }

    private String abort() {
        return "recover abort" + found.evidence().scope();
    }

    private String line() {
        return recovery.line() + found.evidence().scope();
    }

    private Assessment with(ClusterCondition condition, String state, Stream<Advice> advice) {
        Stream<String> own = Stream.of(
                "interrupted: %s, begun %s ago".formatted(recovery.line(), DurationText.rough(recovery.age())), state);
        return new Assessment(
                found.evidence(),
                condition,
                Stream.concat(own, found.reasons().stream()).toList(),
                advice.toList());
    }
}

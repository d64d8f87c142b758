package dev.quorate.diagnosis.vet;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.plan.Planner;
import java.util.List;
import java.util.Optional;

/** A step that can run, but that the logs of the members show to be useless, is not the first step. */
record GoalCheck(Planner planner) {

    RepairOptions of(RepairOptions options) {
        if (options.next().isEmpty()) {
            return options;
        }
        Advice first = options.next().getFirst();
        if (first.action() == Action.DIAGNOSE_SLOWLY
                && options.all().size() > 1
                && (allLogErrors()
                        || planner.substitutes().revert(MemberCondition.RUNS).isPresent())) {
            return of(options.alternatives());
        }
        if (first.action() == Action.READ_LOGS) {
            return planner.substitutes().ofLoggedError().or(options);
        }
        boolean tried = !first.canBeTried() || evidence().records().dryRuns().containsKey(first.command());
        return first.action() == Action.START_MEMBERS && tried ? start(first, options) : options;
    }

    private ClusterEvidence evidence() {
        return planner.repairs().evidence();
    }

    /** Members that keep logging an error are not just busy. */
    private boolean allLogErrors() {
        List<MemberEvidence> silent = evidence().members(MemberCondition.RUNS::equals);
        return !silent.isEmpty()
                && silent.stream()
                        .allMatch(member -> evidence().log(member).stream()
                                .flatMap(log -> log.telling().stream())
                                .anyMatch(error -> error.times() > 1));
    }

    /** The log cannot show that the cause has been fixed since, so the start stays on offer, and a rebuild does not come first. */
    private RepairOptions start(Advice start, RepairOptions options) {
        List<MemberEvidence> stopped = evidence().members(MemberCondition.STOPPED::equals);
        int most = evidence().members().stream().mapToInt(this::sameExits).max().orElse(0);
        int exits = stopped.stream()
                .mapToInt(member -> member.wasRestartedMeanwhile() ? most : sameExits(member))
                .min()
                .orElse(0);
        if (exits < 2) {
            return options;
        }
        Advice fix = planner.substitutes().before(start, exits);
        // That step ends with a restart, and systemd is trying one anyway.
        boolean complete =
                fix.action() == Action.CHANGE_SETTING && stopped.stream().allMatch(member -> member.restarts() > 0);
        RepairOptions first = complete
                ? RepairOptions.of(fix)
                : RepairOptions.of(options.all().getFirst().rest())
                        .precededBy(List.of(fix, start.onlyIf(Precondition.Kind.CAUSE_FIXED)));
        return first.or(new RuntimeCheck(planner.repairs())
                        .of(planner.substitutes().rebuilds(Optional.empty())))
                .or(options.alternatives());
    }

    /** Zero if the start also repairs something, or if the checks have shown that the cause is gone. */
    private int sameExits(MemberEvidence member) {
        boolean unchanged = member.findings()
                .filter(found -> !found.reason().isEmpty() && !LogReason.isCheckedBeforeStart(found.reason()))
                .filter(found -> found.installation().version().isPresent()
                        && found.newerCluster().isEmpty())
                .isPresent();
        int logged = evidence().log(member).map(RecentErrors::sameExits).orElse(0);
        // Long stack traces push the earlier exits out of the lines that were read.
        return unchanged && !member.misconfigured() && member.obstacles().isEmpty()
                ? Math.max(logged, member.failedRestarts())
                : 0;
    }
}

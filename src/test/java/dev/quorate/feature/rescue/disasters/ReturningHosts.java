package dev.quorate.feature.rescue.disasters;

import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.identity.RecordCopies;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Hosts that seem gone until a recovery has excluded their members, and then return with their old data. It judges rule 12. */
record ReturningHosts(Lab lab, Incident incident) {

    private static final Set<Action> STARTS = Set.of(Action.START_HOSTS, Action.START_ETCD, Action.START_MEMBERS);

    boolean areAway() {
        return !away().isEmpty();
    }

    private List<String> away() {
        boolean expected =
                lab.scenario().change().map(Change::event).equals(Optional.of(Change.Event.EXCLUDED_HOSTS_RETURN));
        return expected ? List.copyOf(incident.hitBy(Fault.Kind.HOST_GONE)) : List.of();
    }

    /** Returns whether a host has come back, which outdates {@code said}. Either all do at once, or each when the last is fenced. */
    boolean comeBackAfter(Report said) throws IOException, InterruptedException {
        List<String> away = away();
        if (away.isEmpty() || !areExcluded()) {
            return false;
        }
        for (Report.Step step : said.advice()) {
            Rules.require(
                    12,
                    !STARTS.contains(step.action()) || Collections.disjoint(step.members(), away),
                    "the advice starts an excluded member: " + step);
        }
        if (said.advice().stream().limit(1).anyMatch(step -> step.action() == Action.FENCE)) {
            return false;
        }
        boolean together = lab.scenario().change().orElseThrow().detail() % 3 > 0;
        for (String member : together ? away : away.subList(0, 1)) {
            incident.bringBack(member);
        }
        Thread.sleep(Incident.TO_SETTLE);
        return true;
    }

    private boolean areExcluded() {
        return RecordCopies.in(Lab.clusterIn(lab.home()))
                .filter(record -> record.outsiders().containsAll(away()))
                .isPresent();
    }
}

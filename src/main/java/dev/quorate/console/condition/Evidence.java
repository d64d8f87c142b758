package dev.quorate.console.condition;

import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.kernel.finding.Severity;
import java.util.LinkedHashSet;
import java.util.Set;

/** Queries the cluster for a condition, and keeps what it found to explain the result. */
final class Evidence {

    private final ClusterFacts facts;
    private final Set<String> found = new LinkedHashSet<>();

    Evidence(ClusterFacts facts) {
        this.facts = facts;
    }

    ClusterFacts facts() {
        return facts;
    }

    void add(String finding) {
        found.add(finding);
    }

    /** {@code 2 of 3 voting members are healthy, revision is 42}; empty if there is nothing to explain. */
    String text() {
        return String.join(", ", found);
    }

    boolean healthy() throws InterruptedException {
        ClusterHealth health = health();
        if (!health.quorum()
                || health.healthy() != health.total()
                || !health.alarms().isEmpty()) {
            return false;
        }
        Diagnosis found = facts.diagnosis();
        if (found.severity() == Severity.BLOCKER) {
            add("but %s (run recover to check it again)"
                    .formatted(found.condition().text()));
        }
        return found.severity() != Severity.BLOCKER;
    }

    boolean quorum() throws InterruptedException {
        return health().quorum();
    }

    private ClusterHealth health() throws InterruptedException {
        ClusterHealth health = facts.health();
        if (health.total() == 0) {
            add("no endpoint responds");
            return health;
        }
        add(health.healthy() + " of " + health.total() + " voting members are healthy");
        health.alarms().forEach(alarm -> add("alarm " + alarm + " is active"));
        return health;
    }
}

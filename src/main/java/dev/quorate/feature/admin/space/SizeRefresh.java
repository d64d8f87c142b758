package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Leases;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.command.Invocation;
import java.time.Duration;
import java.util.List;

/**
 * Makes the members count their free space again. etcd counts the pages that a compaction has freed as used until it has committed
 * further writes, which an idle cluster never does. A lease is such a write, and changes neither a key nor the revision.
 */
record SizeRefresh(Leases leases, Sleeper sleeper) {

    static final String STALE = "space freed by a compaction since the last write is not counted";

    /** Longer than the 100 ms for which etcd collects writes before it commits them. */
    private static final Duration COMMIT = Duration.ofMillis(150);

    private static final int ROUNDS = 2;
    private static final long TTL_SECONDS = 60;

    /** Returns the rule to apply. A full cluster accepts no lease, so its free space cannot be the only measure. */
    DefragRule prepare(Invocation invocation, boolean full, DefragRule rule) throws InterruptedException {
        if (full) {
            invocation.note("the NOSPACE alarm is active, so members that use half of their quota are included");
            return new DefragRule.Any(List.of(rule, DefragRule.HALF_FULL));
        }
        if (invocation.dryRun()) {
            invocation.note("dry run: " + STALE + "; the real run counts it");
        } else {
            refresh(invocation);
        }
        return rule;
    }

    private void refresh(Invocation invocation) throws InterruptedException {
        try {
            for (int round = 0; round < ROUNDS; round++) {
                long lease = leases.grant(TTL_SECONDS, 0).id();
                sleeper.sleep(COMMIT);
                leases.revoke(lease);
                sleeper.sleep(COMMIT);
            }
        } catch (OperatorException e) {
            invocation.note("warning: " + STALE + ": " + e.failure().what());
        }
    }
}

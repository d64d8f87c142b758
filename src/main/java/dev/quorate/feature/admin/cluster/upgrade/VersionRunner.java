package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.runner.RollingChange;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.admin.cluster.upgrade.VersionHop.Direction;
import dev.quorate.kernel.command.Invocation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Changes the version of a cluster step by step. Each step is an operation that the operator confirms. */
record VersionRunner(RollingChange change, RestartRules rules, Direction direction, SnapshotTaker snapshots) {

    /** @param ladder the versions to change to after {@code from}, in order */
    void run(Invocation invocation, KnownCluster cluster, EtcdVersion from, List<EtcdVersion> ladder) throws Exception {
        if (ladder.size() > 1) {
            invocation.note("etcd can change by only one minor version at a time, so the order is %s, then %s"
                    .formatted(from, joined(ladder)));
        }
        KnownCluster current = cluster;
        EtcdVersion before = from;
        for (EtcdVersion version : ladder) {
            if (invocation.dryRun() && !before.equals(from)) {
                invocation.note("the plan for %s can be shown only after this plan has run".formatted(version));
                return;
            }
            current = new VersionedFile(current).with(version);
            Optional<VersionStep> step = VersionSteps.known().between(before, version);
            step.ifPresent(known -> explain(invocation, known));
            change.run(
                    invocation,
                    current,
                    new ChangeVersion(new VersionHop(version, direction), step, rules, snapshots, ladder.getLast()),
                    version.equals(ladder.getLast()));
            current = current.reread();
            before = version;
        }
    }

    private static void explain(Invocation invocation, VersionStep step) {
        invocation.note("changes in etcd " + step.to() + ":");
        step.changes().forEach(change -> invocation.note("  " + change));
    }

    private static String joined(List<EtcdVersion> versions) {
        return versions.stream().map(String::valueOf).collect(Collectors.joining(", then "));
    }
}

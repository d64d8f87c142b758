package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.finding.Severity;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks that a cluster can change to another version before anything is changed. */
record CheckVersions(RunningCluster cluster, VersionHop rung) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check versions", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            return judge(RunningVersions.probe(client));
        }
    }

    private StepState judge(RunningVersions running) {
        List<Finding> findings = VersionChecks.ALL.findings(new VersionChecks.Subject(running, rung));
        List<Finding> blockers = findings.stream()
                .filter(finding -> finding.severity() == Severity.BLOCKER)
                .toList();
        if (!blockers.isEmpty()) {
            return StepState.blocked(joined(blockers, Finding::message), joined(blockers, Finding::remedy));
        }
        String found = running.versions().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return StepState.done(
                "members run " + found, findings.stream().map(Finding::text).toList());
    }

    private static String joined(List<Finding> findings, Function<Finding, String> part) {
        return findings.stream().map(part).distinct().collect(Collectors.joining("; "));
    }
}

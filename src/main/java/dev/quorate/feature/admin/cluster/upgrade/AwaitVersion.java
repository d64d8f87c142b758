package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/** Waits until the members have agreed on the new cluster version, and all of them store their data in its format. */
record AwaitVersion(RunningCluster cluster, EtcdVersion version) implements Step {

    @Override
    public StepLabel label() {
        return new StepLabel("wait for version", cluster.name());
    }

    @Override
    public boolean changes() {
        return false;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            RunningVersions running = RunningVersions.probe(client);
            return running.allRun(version)
                    ? complaint(running).map(StepState::needed).orElseGet(StepState::done)
                    : StepState.unknownUntil(
                            "restart with other version", "not all members respond with etcd " + version);
        }
    }

    private Optional<String> complaint(RunningVersions running) {
        String minor = version.minorVersion();
        if (!running.cluster().equals(minor)) {
            return Optional.of("the cluster version is still " + running.cluster());
        }
        if (running.state().downgradeTarget().isPresent()) {
            return Optional.of("the downgrade is still in progress");
        }
        List<String> others = running.storedOtherwise(minor);
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of("the data of %s is still in the storage format of another version"
                        .formatted(String.join(", ", others)));
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            if (!cluster.polling()
                    .until(() -> complaint(RunningVersions.probe(client)).isEmpty())) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "all members run %s, but the wait for the new cluster version timed out after %d s: %s"
                                .formatted(
                                        version,
                                        cluster.polling().limit().toSeconds(),
                                        complaint(RunningVersions.probe(client))
                                                .orElse("the members agreed on the version just after the timeout")));
            }
        }
    }
}

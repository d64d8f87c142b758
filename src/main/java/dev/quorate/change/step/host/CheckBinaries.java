package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.Optional;

/** Checks that the host has the etcd that its member is to run. */
public record CheckBinaries(Node node) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check binaries", node.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        InstalledEtcd wanted = node.program();
        Optional<EtcdVersion> version = node.programs().version();
        if (version.isEmpty()) {
            return StepState.blocked(
                    "there is no working etcd binary at " + wanted.etcd(),
                    "install etcd " + wanted.version() + " at that path");
        }
        return node.programs().judge(version.get());
    }
}

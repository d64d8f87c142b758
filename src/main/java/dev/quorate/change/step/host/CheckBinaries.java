package dev.quorate.change.step.host;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.MemberPrograms;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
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
        Optional<EtcdVersion> version = new MemberPrograms(node).version();
        if (version.isEmpty()) {
            return StepState.blocked(
                    "there is no working etcd binary at " + wanted.etcd(),
                    "install etcd " + wanted.version() + " at that path");
        }
        if (node.isContainer()
                && !version.get().minorVersion().equals(wanted.version().minorVersion())) {
            return StepState.blocked(
                    "the image has etcd %s, but the cluster file specifies %s"
                            .formatted(version.get(), wanted.version()),
                    "give all containers the same minor version, then run 'cluster adopt NAME --hosts HOST --force'");
        }
        if (node.isContainer()) {
            return StepState.done("etcd " + version.get() + " in its image");
        }
        if (node.isPod() && !version.get().equals(wanted.version())) {
            // A cluster must be repaired in the middle of kubeadm's upgrade, too.
            return StepState.leaving(
                    "",
                    List.of(("the image contains etcd %s, not %s. Use 'kubeadm upgrade' to change the version, or run"
                                    + " 'cluster adopt NAME --hosts NODE --force' to update the cluster file")
                            .formatted(version.get(), wanted.version())));
        }
        if (!version.get().equals(wanted.version())) {
            return StepState.blocked(
                    "%s is etcd %s, not %s".formatted(wanted.etcd(), version.get(), wanted.version()),
                    "install etcd " + wanted.version() + " at that path");
        }
        return StepState.done("etcd " + version.get() + (node.isPod() ? " in the image" : " at " + wanted.etcd()));
    }
}

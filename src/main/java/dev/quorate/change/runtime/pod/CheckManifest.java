package dev.quorate.change.runtime.pod;

import dev.quorate.adapter.remote.ExpiredKubelet;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.SeparateRestore;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.source.PodManifest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a node whose manifest is not that of the member in the cluster file. kubeadm owns the member's name, address and
 * paths, so a plan never changes them, and would work on the wrong data. Also refuses a node whose kubelet cannot start pods.
 *
 * @param reverts whether the plan undoes a {@link SeparateRestore} on this node
 */
record CheckManifest(NodeLayout layout, boolean reverts) implements CheckStep {
    private static final List<Setting> IDENTITY = List.of(
            Setting.NAME,
            Setting.INITIAL_ADVERTISE_PEER_URLS,
            Setting.ADVERTISE_CLIENT_URLS,
            Setting.DATA_DIR,
            Setting.WAL_DIR,
            Setting.CERT_FILE,
            Setting.KEY_FILE,
            Setting.TRUSTED_CA_FILE,
            Setting.PEER_CERT_FILE,
            Setting.PEER_KEY_FILE,
            Setting.PEER_TRUSTED_CA_FILE);

    @Override
    public StepLabel label() {
        return new StepLabel("check manifest", layout.host().name());
    }

    @Override
    public boolean changes() {
        return false;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<MemberManifest> found = MemberManifest.on(layout.host());
        StepState state = found.isEmpty() ? MemberManifest.missing() : judge(found.get());
        if (state instanceof StepState.Blocked) {
            return state;
        }
        return ExpiredKubelet.on(layout.host()).map(CheckManifest::judge).orElse(state);
    }

    private static StepState judge(ExpiredKubelet kubelet) {
        return kubelet.running()
                ? StepState.done("", List.of(kubelet.problem() + "; " + kubelet.remedy()))
                : StepState.blocked(kubelet.problem(), kubelet.remedy());
    }

    /** Done or Blocked. */
    public StepState judge(MemberManifest found) throws InterruptedException {
        for (Path twin : found.files().twins()) {
            return StepState.blocked(
                    twin + " defines the same pod, and the kubelet reads every file in that directory",
                    "move the file out of " + StaticPods.DIRECTORY);
        }
        Optional<SeparateRestore> restore = SeparateRestore.of(layout, found.content());
        if (restore.isEmpty()) {
            return compare(found.content());
        }
        if (!reverts) {
            return restore.get().refusal(layout);
        }
        return restore.get()
                .reverted(layout, found.content())
                .map(this::compare)
                .orElseGet(() -> StepState.blocked(
                        restore.get().problem(),
                        "edit the manifest so that etcd uses " + restore.get().original() + " again"));
    }

    private StepState compare(PodManifest manifest) {
        NodeSettings there = manifest.settings(layout.spec().etcd().version()).settings();
        NodeSettings here = layout.node().settings();
        return IDENTITY.stream()
                .filter(setting -> !there.get(setting)
                        .map(setting::meaning)
                        .equals(here.get(setting).map(setting::meaning)))
                .findFirst()
                .map(setting -> differs(
                        setting.flag() + " " + there.get(setting).orElse("unset"),
                        here.get(setting).orElse("none")))
                .orElseGet(StepState::done);
    }

    private StepState differs(String there, String here) {
        return StepState.blocked(
                "the manifest has %s, but the cluster file has %s".formatted(there, here),
                "if that change was a mistake, undo it in the manifest; if all nodes were changed on purpose, run '%s'"
                        .formatted(MemberOwner.adoptAgain(layout.spec())));
    }
}

package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.change.node.MemberManifest;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.KubeadmJob;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a node whose manifest is not that of the member in the cluster file. kubeadm owns the member's name, address and
 * paths, so a plan never changes them, and would work on the wrong data.
 */
public record CheckManifest(NodeLayout layout) implements CheckStep {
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

    /** Empty unless the member is a static pod. */
    public static Optional<Step> of(NodeLayout layout) {
        return layout.spec().service().hasPods() ? Optional.of(new CheckManifest(layout)) : Optional.empty();
    }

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
        return found.isEmpty() ? MemberManifest.missing() : judge(found.get());
    }

    /** Done or Blocked. */
    public StepState judge(MemberManifest found) {
        for (Path twin : found.files().twins()) {
            return StepState.blocked(
                    twin + " defines the same pod, and the kubelet reads every file in that folder",
                    "move it out of " + StaticPods.FOLDER);
        }
        NodeSettings there =
                found.content().settings(layout.spec().etcd().version()).settings();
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
                "its manifest has %s, but the cluster file has %s".formatted(there, here),
                "only kubeadm changes that; give all nodes the same paths and ports, then run '%s'"
                        .formatted(KubeadmJob.adoptAgain(layout.spec())));
    }
}

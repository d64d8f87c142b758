package dev.quorate.change.runtime.pod;

import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.files.TextDifference;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.SettingsEdits;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.FlagLines;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.source.PodManifest;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives a pod the state {@code existing}. kubeadm writes none for the first node, nor for any node in an upgrade, and names only
 * the member itself in {@code initial-cluster}. Without its data, such a member serves an empty cluster with the old ID.
 */
record GuardManifest(Node node) implements SettingsEdits.GuardStep {

    private static final String EXISTING = "existing";
    private static final String WHY = "the manifest allows the member to start without its data";

    @Override
    public StepLabel label() {
        return new StepLabel("guard manifest", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        MemberManifest found = MemberManifest.of(node);
        String next = found.next(node.host());
        return isGuarded(next)
                ? StepState.done()
                : StepState.needed(WHY, TextDifference.of(next, guarded(found, next)));
    }

    @Override
    public void apply() throws InterruptedException {
        MemberManifest found = MemberManifest.of(node);
        found.stage(node.host(), guarded(found, found.next(node.host())));
    }

    /** The kubelet gets the flag only with a restart. */
    @Override
    public RestartCause awaited() {
        return () -> isGuarded(MemberManifest.of(node).content().text()) ? StepState.done() : StepState.needed(WHY);
    }

    private String guarded(MemberManifest found, String text) {
        String edited = new FlagLines(text)
                .with(Setting.INITIAL_CLUSTER_STATE.flag(), EXISTING)
                .text();
        if (!isGuarded(edited)) {
            throw ManifestEdit.impossible(found.content(), Stream.of(Setting.INITIAL_CLUSTER_STATE));
        }
        return edited;
    }

    private boolean isGuarded(String text) {
        return new PodManifest(node.configuration().file().toString(), text)
                .settings(node.version())
                .settings()
                .get(Setting.INITIAL_CLUSTER_STATE)
                .equals(Optional.of(EXISTING));
    }
}

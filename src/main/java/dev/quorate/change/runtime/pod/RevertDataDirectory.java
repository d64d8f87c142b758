package dev.quorate.change.runtime.pod;

import dev.quorate.change.step.member.StopMember;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.files.TextDifference;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.SeparateRestore;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.source.PodManifest;
import java.util.List;
import java.util.Optional;

/** Undoes a {@link SeparateRestore} in the manifest of a stopped pod. The data of the separate cluster is not changed. */
final class RevertDataDirectory implements Step {

    private final NodeLayout layout;
    private volatile List<String> notes = List.of();

    RevertDataDirectory(NodeLayout layout) {
        this.layout = layout;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("revert data directory in manifest", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        PodManifest manifest = MemberManifest.of(layout.node()).content();
        Optional<SeparateRestore> restore = SeparateRestore.of(layout, manifest);
        if (restore.isEmpty()) {
            return StepState.done();
        }
        Optional<PodManifest> reverted = restore.get().reverted(layout, manifest);
        if (reverted.isEmpty()) {
            return restore.get().refusal(layout);
        }
        List<Change> changes = TextDifference.of(manifest.text(), reverted.get().text());
        return layout.node().status().inactive()
                ? StepState.needed(restore.get().problem(), changes)
                : StopMember.awaited(changes);
    }

    @Override
    public void apply() throws InterruptedException {
        MemberManifest manifest = MemberManifest.of(layout.node());
        SeparateRestore restore = SeparateRestore.of(layout, manifest.content()).orElseThrow();
        manifest.replaceWhileStopped(
                layout.host(),
                restore.reverted(layout, manifest.content()).orElseThrow().text());
        notes = List.of(
                "the data of the separate cluster was in %s, and has not been deleted".formatted(restore.directory()));
    }

    @Override
    public List<String> notes() {
        return notes;
    }
}

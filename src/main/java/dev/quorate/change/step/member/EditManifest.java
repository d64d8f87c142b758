package dev.quorate.change.step.member;

import dev.quorate.change.node.ManifestEdit;
import dev.quorate.change.node.MemberManifest;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.change.node.TextDifference;
import dev.quorate.change.step.host.CheckManifest;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.KubeadmJob;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Edits the flags in the manifest of a static pod. The edit takes effect when the member is started or restarted: see {@link StaticPods}. */
public record EditManifest(NodeLayout layout) implements Step {
    @Override
    public String title() {
        return "edit manifest";
    }

    @Override
    public String target() {
        return layout.host().name();
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<MemberManifest> found = MemberManifest.on(layout.host());
        if (found.isEmpty()) {
            return MemberManifest.missing();
        }
        if (new CheckManifest(layout).judge(found.get()) instanceof StepState.Blocked blocked) {
            return blocked;
        }
        ManifestEdit edit = new ManifestEdit(layout, found.get().content());
        String wanted = edit.text();
        String next = layout.host()
                .files()
                .present(found.get().files().next())
                .map(file -> new String(file.content(), StandardCharsets.UTF_8))
                .orElse(found.get().content().text());
        if (!next.equals(wanted)) {
            return StepState.needed(
                    layout.spec().service().file() + " has other flags", TextDifference.of(next, wanted));
        }
        return StepState.leaving(
                "",
                edit
                        .unknown()
                        .map(flags -> "its manifest has %s, which the cluster file lacks: '%s' follows the manifests"
                                .formatted(flags, KubeadmJob.adoptAgain(layout.spec())))
                        .stream()
                        .toList());
    }

    @Override
    public void apply() throws InterruptedException {
        MemberManifest found = MemberManifest.on(layout.host())
                .orElseThrow(() -> MemberManifest.missing().failure());
        String wanted = new ManifestEdit(layout, found.content()).text();
        if (wanted.equals(found.content().text())) {
            layout.host().files().delete(found.files().next());
        } else {
            layout.host().files().write(found.files().next(), wanted.getBytes(StandardCharsets.UTF_8), found.access());
        }
    }
}

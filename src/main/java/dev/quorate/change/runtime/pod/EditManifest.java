package dev.quorate.change.runtime.pod;

import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.files.TextDifference;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.SeparateRestore;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Edits the flags in the manifest of a static pod. The edit takes effect when the member is started or restarted: see {@link StaticPods}. */
record EditManifest(NodeLayout layout) implements Step {
    @Override
    public StepLabel label() {
        return new StepLabel("edit manifest", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<MemberManifest> found = MemberManifest.on(layout.host());
        if (found.isEmpty()) {
            return MemberManifest.missing();
        }
        Optional<SeparateRestore> restore =
                SeparateRestore.of(layout, found.get().content());
        if (restore.isPresent()) { // only RevertDataDirectory may edit this manifest
            StepState.Blocked refusal = restore.get().refusal(layout);
            return StepState.leaving("", List.of(refusal.reason() + "; " + refusal.remedy()));
        }
        if (new CheckManifest(layout, false).judge(found.get()) instanceof StepState.Blocked blocked) {
            return blocked;
        }
        ManifestEdit edit = new ManifestEdit(layout, found.get().content());
        String wanted = edit.text();
        String next = found.get().next(layout.host());
        if (!next.equals(wanted)) {
            return StepState.needed(
                    "the flags in " + layout.spec().service().file() + " differ from the cluster file",
                    TextDifference.of(next, wanted));
        }
        return StepState.leaving("", differences(found.get(), edit));
    }

    private List<String> differences(MemberManifest found, ManifestEdit edit) throws InterruptedException {
        List<String> differences = new ArrayList<>();
        edit.unknown()
                .ifPresent(flags -> differences.add(
                        ("the manifest has %s, which is not in the cluster file. To update the cluster file from"
                                        + " the manifests, run '%s'")
                                .formatted(flags, MemberOwner.adoptAgain(layout.spec()))));
        if (!found.files().current().equals(layout.spec().service().file())
                && layout.node().status().alive()) {
            differences.add(("etcd is running, but its manifest has been moved to %s. To move it back, run 'cluster"
                            + " restart --member %s'")
                    .formatted(found.files().current(), layout.name()));
        }
        return differences;
    }

    @Override
    public void apply() throws InterruptedException {
        MemberManifest found = MemberManifest.of(layout.node());
        found.stage(layout.host(), new ManifestEdit(layout, found.content()).text());
    }
}

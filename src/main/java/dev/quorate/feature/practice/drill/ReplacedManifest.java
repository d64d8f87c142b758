package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.cluster.node.MemberManifest;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.nodeconfig.FlagLines;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** The manifest of a pod whose flags a drill changes. The original and the replacement are kept outside of the kubelet's directory. */
record ReplacedManifest(Node node) {
    private static final Path ORIGINAL = StaticPods.FOLDER.resolveSibling("quorate-drill.before");
    private static final Path REPLACEMENT = StaticPods.FOLDER.resolveSibling("quorate-drill.after");

    /** Takes effect at the next start of the member. */
    void configure(Map<Setting, String> changed) throws InterruptedException {
        MemberManifest manifest = MemberManifest.of(node);
        FlagLines lines = new FlagLines(manifest.content().text());
        for (Map.Entry<Setting, String> option : changed.entrySet()) {
            lines = lines.with(option.getKey().flag(), option.getValue());
        }
        write(ORIGINAL, manifest.content().text(), manifest);
        write(REPLACEMENT, lines.text(), manifest);
        manifest.stage(node.host(), lines.text());
    }

    /** Stops the member if it still has the replacement. A manifest that was changed since stays. */
    Step restore(DrillContext drill) {
        return new DrillStep(
                "restore manifest",
                node.name(),
                "restart etcd with its original flags, unless they have been changed since",
                () -> node.host().files().stat(REPLACEMENT).isPresent(),
                () -> {
                    MemberManifest manifest = MemberManifest.of(node);
                    node.host().files().delete(manifest.files().next());
                    if (manifest.content().text().equals(read(REPLACEMENT))) {
                        drill.requireQuorumWithout(node);
                        manifest.stage(node.host(), read(ORIGINAL));
                        DrillContext.crash(node);
                    }
                    node.host().files().delete(REPLACEMENT);
                    node.host().files().delete(ORIGINAL);
                });
    }

    private String read(Path file) throws InterruptedException {
        return new String(node.host().files().read(file), StandardCharsets.UTF_8);
    }

    private void write(Path file, String text, MemberManifest like) throws InterruptedException {
        node.host().files().write(file, text.getBytes(StandardCharsets.UTF_8), like.access());
    }
}

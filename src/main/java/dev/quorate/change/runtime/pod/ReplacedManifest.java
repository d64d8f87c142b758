package dev.quorate.change.runtime.pod;

import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.cluster.definition.MemberManifest;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.TemporaryFlags;
import dev.quorate.model.nodeconfig.FlagLines;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** The manifest of a pod whose flags a drill changes. The original and the replacement are kept outside of the kubelet's directory. */
record ReplacedManifest(Node node) implements TemporaryFlags {
    private static final Path ORIGINAL = StaticPods.DIRECTORY.resolveSibling("quorate-drill.before");
    private static final Path REPLACEMENT = StaticPods.DIRECTORY.resolveSibling("quorate-drill.after");

    @Override
    public void set(Map<Setting, String> changed) throws InterruptedException {
        MemberManifest manifest = MemberManifest.of(node);
        FlagLines lines = new FlagLines(manifest.content().text());
        for (Map.Entry<Setting, String> option : changed.entrySet()) {
            lines = lines.with(option.getKey().flag(), option.getValue());
        }
        write(ORIGINAL, manifest.content().text(), manifest);
        write(REPLACEMENT, lines.text(), manifest);
        manifest.stage(node.host(), lines.text());
    }

    @Override
    public boolean areRecorded() throws InterruptedException {
        return node.files().exists(REPLACEMENT);
    }

    @Override
    public boolean areInUse() throws InterruptedException {
        MemberManifest manifest = MemberManifest.of(node);
        node.files().delete(manifest.files().next());
        return manifest.content().text().equals(read(REPLACEMENT));
    }

    @Override
    public void restore() throws InterruptedException {
        MemberManifest.of(node).stage(node.host(), read(ORIGINAL));
    }

    @Override
    public void forget() throws InterruptedException {
        node.files().delete(REPLACEMENT);
        node.files().delete(ORIGINAL);
    }

    private String read(Path file) throws InterruptedException {
        return new String(node.files().read(file), StandardCharsets.UTF_8);
    }

    private void write(Path file, String text, MemberManifest like) throws InterruptedException {
        node.files().write(file, text.getBytes(StandardCharsets.UTF_8), like.access());
    }
}

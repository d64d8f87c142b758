package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.cluster.files.AdoptedFile;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.TemporaryFlags;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file that a member reads when it starts, and that a drill replaces. Next to it are the original and a copy of the
 * replacement, which shows whether the operator has written the file since.
 */
record ReplacedFile(NodeLayout member, Path path) {

    /** The file with the options of {@code member}. */
    private static ReplacedFile configuration(NodeLayout member) {
        return new ReplacedFile(member, optionsFile(member).path());
    }

    /** Undoes {@link #configure}. */
    static Step restoreConfiguration(NodeLayout member, DrillContext drill) {
        return member.runtime()
                .settings()
                .temporaryFlags(member.node())
                .map(flags -> restoreFlags(flags, member.node(), drill))
                .orElseGet(() -> configuration(member).restore(drill));
    }

    /** Stops the member if it still has the flags of the drill. Flags that were changed since stay. */
    private static Step restoreFlags(TemporaryFlags flags, Node node, DrillContext drill) {
        return new DrillStep(
                "restore manifest",
                node.name(),
                "restart etcd with its original flags, unless they have been changed since",
                flags::areRecorded,
                () -> {
                    if (flags.areInUse()) {
                        drill.requireQuorumWithout(node);
                        flags.restore();
                        DrillContext.crash(node);
                    }
                    flags.forget();
                });
    }

    private static RenderedFile optionsFile(NodeLayout member) {
        return switch (member.spec().configuration().form()) {
            case YAML, ENVIRONMENT -> member.node().configurationFile();
            case FLAGS, VARIABLES -> member.unit().rendered();
        };
    }

    /** Replaces the {@link #configuration} of {@code member} by one with {@code changed} options. */
    static void configure(NodeLayout member, Map<Setting, String> changed) throws InterruptedException {
        Optional<TemporaryFlags> flags = member.runtime().settings().temporaryFlags(member.node());
        if (flags.isPresent()) {
            flags.get().set(changed);
            return;
        }
        ConfigurationSpec old = member.spec().configuration();
        Map<Setting, String> options = new LinkedHashMap<>(old.options());
        options.putAll(changed);
        ConfigurationSpec.Form form =
                old.form() == ConfigurationSpec.Form.VARIABLES ? ConfigurationSpec.Form.FLAGS : old.form();
        ClusterSpec spec = member.spec()
                .withConfiguration(new ConfigurationSpec(
                        form,
                        old.file(),
                        old.dataDirectory(),
                        old.ports(),
                        old.listening(),
                        old.advertising(),
                        old.tls(),
                        options));
        NodeLayout layout = new NodeLayout(
                spec,
                member.member(),
                member.host(),
                member.state(),
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                member.adopted(),
                Optional.empty());
        configuration(member).replace(optionsFile(layout).content());
    }

    private Path original() {
        return path.resolveSibling(path.getFileName() + ".before-drill");
    }

    private Path replacement() {
        return path.resolveSibling(path.getFileName() + ".drill");
    }

    void replace(String content) throws InterruptedException {
        new AdoptedFile(member.host(), path)
                .writeTemporarily(content.getBytes(StandardCharsets.UTF_8), original(), replacement());
        reload();
    }

    private void reload() throws InterruptedException {
        if (path.equals(member.spec().service().file())) {
            member.runtime().installation().reload(member.node());
        }
    }

    private boolean equalsFile(Path other) throws InterruptedException {
        HostFiles files = member.host().files();
        List<Path> both = List.of(path, other);
        return files.stats(both).size() == both.size() && files.sha256(path).equals(files.sha256(other));
    }

    /** Stops the member if it still has the replacement. If the operator wrote something else, the original is kept. */
    Step restore(DrillContext drill) {
        return new DrillStep(
                "restore file",
                member.name(),
                "restart etcd with the original " + path.getFileName() + ", unless the file has been changed since",
                () -> member.host().files().exists(replacement()),
                () -> {
                    if (equalsFile(replacement()) && !equalsFile(original())) {
                        drill.requireQuorumWithout(member.node());
                        DrillContext.crash(member.node());
                        new AdoptedFile(member.host(), path).putBack(original());
                        reload();
                    }
                    if (equalsFile(original())) {
                        member.host().files().delete(original());
                    }
                    member.host().files().delete(replacement());
                });
    }
}

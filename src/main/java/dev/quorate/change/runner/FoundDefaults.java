package dev.quorate.change.runner;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.SafeDefaults;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells from the members' files whether a cluster without a record has the safe defaults, so that no plan adds or removes them. */
final class FoundDefaults {

    private FoundDefaults() {}

    /** Notes the answer in the journal of {@code cluster}, which is still new there. Without a file to read, the journal stays. */
    static void learn(KnownCluster cluster, List<NodeLayout> reached) throws InterruptedException {
        List<Boolean> answers = new ArrayList<>();
        for (NodeLayout layout : reached) {
            written(layout)
                    .ifPresent(found ->
                            answers.add(hasAll(found, cluster.document().spec(), layout)));
        }
        if (!answers.isEmpty()) {
            new AppliedJournal(cluster.clusterDirectory()).setSafeDefaults(answers.contains(true));
        }
    }

    private static Optional<NodeSettings> written(NodeLayout layout) throws InterruptedException {
        try {
            Path file = layout.node().configuration().file();
            Optional<String> own = layout.host().files().presentText(file);
            if (own.isEmpty()) {
                return Optional.empty();
            }
            Optional<MemberTexts> texts = layout.runtime().definitions().texts(layout);
            FoundSettings found = texts.isPresent()
                    ? texts.get().settings(Optional.empty())
                    : new ConfigurationReader(_ -> Optional.empty()).read(file.toString(), own.get());
            return Optional.of(found.settings());
        } catch (OperatorException e) {
            Tolerated.failure("read the settings of " + layout.name(), e);
            return Optional.empty();
        }
    }

    private static boolean hasAll(NodeSettings found, ClusterSpec file, NodeLayout layout) {
        NodeSettings without = settings(file, layout);
        return settings(new SafeDefaults(file).applied(), layout).values().entrySet().stream()
                .filter(option -> !without.values().entrySet().contains(option))
                .allMatch(found.values().entrySet()::contains);
    }

    private static NodeSettings settings(ClusterSpec spec, NodeLayout layout) {
        return new NodeLayout(spec, layout.member(), layout.host(), layout.state(), true)
                .node()
                .settings();
    }
}

package dev.quorate.feature.rescue.recover;

import dev.quorate.change.journal.LastSnapshot;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The commands that say how to repair a broken cluster.
 *
 * @param snapshots finds the newest snapshot of a cluster
 */
public record RecoverFeature(SharedServices shared, Function<String, Optional<LastSnapshot>> snapshots)
        implements Feature {

    @Override
    public List<CommandGroup> commands() {
        AssessedClusters clusters = new AssessedClusters(shared);
        return List.of(
                new RecoverCommands(clusters, collector(), archive(), shared.auditor()),
                new RunbookCommands(),
                new TimelineCommands(shared.home(), shared.sessions(), shared.clock()));
    }

    private EvidenceArchive archive() {
        return new EvidenceArchive(spec -> shared.clusterHosts().open(spec), shared.clock(), shared.working());
    }

    private EvidenceCollector collector() {
        return new EvidenceCollector(
                spec -> shared.clusterHosts().open(spec), shared.sizes(), snapshots, shared.clock(), shared.working());
    }
}

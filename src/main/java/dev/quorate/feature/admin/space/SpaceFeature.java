package dev.quorate.feature.admin.space;

import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.admin.space.SpaceRecovery.SnapshotDestination;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.session.EndpointSurvey;
import java.util.List;

/**
 * Commands for the disk space of member databases.
 *
 * @param snapshots saves the snapshot that is taken before the history is compacted
 */
public record SpaceFeature(SharedServices shared, SnapshotTaker snapshots) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        SpaceSurvey survey = new SpaceSurvey(shared.sessions(), shared.connections(), shared.sizes());
        PolicyFlags policies =
                new PolicyFlags(shared.sessions(), shared.stateDirectory(), shared::clusterHosts, survey);
        RollingDefrag defrag =
                new RollingDefrag(new EndpointSurvey(shared.sessions(), shared.connections()), shared.connections());
        SnapshotDestination destination =
                new SnapshotDestination(shared.sessions(), shared.stateDirectory(), shared.clock(), snapshots);
        return List.of(
                new TreeCommands(shared.connections()),
                new DefragCommands(
                        defrag,
                        survey,
                        policies,
                        shared::apiOperations,
                        () -> new OfflineDefrag(shared.thisMachine(), shared.binaries())),
                new SpaceCommands(survey, new SpaceRecovery(survey, policies, destination, shared::apiOperations)));
    }
}

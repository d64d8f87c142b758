package dev.quorate.feature.admin.maintenance;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.session.EndpointSurvey;
import java.util.List;

/** Commands for the health of endpoints, alarms and downgrades. */
public record MaintenanceFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        EndpointSurvey survey = new EndpointSurvey(shared.sessions(), shared.connections());
        return List.of(
                new EndpointCommands(survey),
                new AlarmCommands(shared.connections()),
                new DowngradeCommands(shared.connections()));
    }
}

package dev.quorate.feature.observe.top;

import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;
import java.util.function.Supplier;

/**
 * The live view of a cluster.
 *
 * @param jobs one line for each running job of the console
 */
public record TopFeature(SharedServices shared, Supplier<List<String>> jobs) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new TopCommands(new ClusterMonitors(
                shared.sessions(),
                shared.connections(),
                shared.clock(),
                new RunningWork(jobs, shared.stateDirectory()))));
    }
}

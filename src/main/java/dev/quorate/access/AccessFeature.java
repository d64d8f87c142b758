package dev.quorate.access;

import dev.quorate.command.CommandGroup;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import java.util.List;

/**
 * Users, roles, and who may do what.
 *
 * @param watchdog the command that starts an {@link AuthWatchdog}
 */
public record AccessFeature(SharedServices shared, List<String> watchdog) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(
                new AuthCommands(shared.sessions(), shared.connections(), shared.clients(), watchdog),
                new UserCommands(shared.connections()),
                new RoleCommands(shared.connections()),
                new AccessCommands(shared.connections()));
    }
}

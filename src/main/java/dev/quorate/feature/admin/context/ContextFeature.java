package dev.quorate.feature.admin.context;

import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;

/** The commands that choose the cluster and the settings for later commands. */
public record ContextFeature(SharedServices shared) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(
                new ConnectCommands(
                        new ClusterConnector(
                                shared.sessions(), shared.resolver(), shared.contexts(), shared.connections()),
                        shared.statefulSets()),
                new ContextCommands(
                        shared.sessions(),
                        shared.resolver(),
                        shared.contexts(),
                        ContextGuard.of(shared.clusterContexts())),
                new IdentityCommands(new SessionIdentity(shared.sessions(), shared.connections(), shared.clock())),
                new ProtectionCommands(shared.sessions(), shared.contexts(), shared.protection()),
                new SettingCommands(shared.sessions(), shared.resolver(), shared.connections()));
    }
}

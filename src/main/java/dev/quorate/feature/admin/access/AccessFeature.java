package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.EtcdctlMode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Users, roles, and who may do what.
 *
 * @param watchdog the command that starts an {@link AuthWatchdog}
 */
public record AccessFeature(SharedServices shared, List<String> watchdog) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        CutOffNotice notice = new CutOffNotice(shared);
        OwnLogins own = new OwnLogins(shared);
        return List.of(
                new AuthCommands(
                        shared.connections(),
                        new AuthGuard(
                                shared.sessions(), shared.connections(), shared.clients(), watchdog, own::stayLoggedIn),
                        notice::beforeEnabling,
                        own::afterEnabling),
                new UserCommands(shared.connections(), notice, own, EtcdctlMode.isOn(shared.environment())),
                new RoleCommands(shared.connections()),
                new AccessCommands(shared.connections()));
    }

    /** Does the work of the process that {@code watchdog} starts. */
    public static void runWatchdog(EtcdClientFactory clients, InputStream fromConsole, OutputStream toConsole)
            throws IOException, InterruptedException {
        AuthWatchdog.serve(clients, fromConsole, toConsole);
    }
}

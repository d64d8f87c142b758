package dev.quorate.feature.observe.clients;

import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;

/** {@code clients}. */
record ClientsCommands(ClientInventory inventory) implements CommandGroup {

    private static final Flag<Boolean> NO_HOSTS =
            Flag.bool("no-hosts", "shows only what etcd's API gives, without SSH");

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("clients", "Shows the applications and clients that use the cluster")
                .arguments(ConsoleFlags.CLUSTER)
                .example("clients")
                .group("Health")
                .answeredByMembers()
                .details("""
                        Shows the applications that Quorate recognizes from their keys and leases, and what each member counts: open watch streams, failed logins and denied requests.

                        With a cluster file, it also shows the connections to each member, the clients that a member has refused in the last hour and why, and the client certificates that were issued on this machine. It reads the connections and the logs on the hosts.

                        etcd does not record which application a connection belongs to, and a client that is idle or not running leaves no trace. An empty list therefore does not prove that nothing uses the cluster. The lines below the table say what could not be seen.
                          clients
                          clients -w json""")
                .flags(NO_HOSTS, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .runs(this::show));
    }

    private void show(Invocation invocation) throws InterruptedException {
        ClientsView view = inventory.take(!invocation.get(NO_HOSTS));
        invocation.print(view);
        view.unseen().forEach(gap -> invocation.note("Not seen: " + gap + "."));
    }
}

package dev.quorate.feature.admin.context;

import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import java.util.List;

/** The command {@code whoami}. */
record IdentityCommands(SessionIdentity identity) implements CommandGroup {

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("whoami", "Shows the user, roles and client certificate of the session")
                .group("Session")
                .details("""
    If you are not logged in, etcd uses the common name of the client certificate as the user name. Local information is shown even if the cluster does not respond.

      whoami
    """)
                .runs(invocation -> invocation.print(identity.describe())));
    }
}

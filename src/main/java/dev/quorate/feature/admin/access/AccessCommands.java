package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.Connections;
import java.util.List;

/** {@code access …}. */
public record AccessCommands(Connections connections) implements CommandGroup {

    private static final Argument<Right> RIGHT =
            Argument.required("right", ValueTypes.choice(Right.class), "type of access to check");
    private static final PermittedKeys KEYS = PermittedKeys.named("checks");

    private static final String NOT_ENFORCED =
            "authentication is disabled, so every client has full access; this answer applies once it is enabled";

    @Override
    public List<CommandSpec> commands() {
        return List.of(AccessWords.command(
                        "access can", "Checks whether a user may read or write keys, and shows which role allows it")
                .details("""
                        The exit status is 0 for yes and 1 for no.

                          access can ann read /app/config
                          access can ann write /app/ --prefix
                        """)
                .arguments(AccessWords.USER, RIGHT, KEYS.key(), KEYS.end())
                .flags(KEYS.prefix(), KEYS.fromKey())
                .runs(this::can));
    }

    private void can(Invocation invocation) {
        Access access = connections.client().access();
        var query = new AccessQuery(invocation.get(AccessWords.USER), invocation.get(RIGHT), KEYS.of(invocation));
        AccessDecision decision = AccessDecision.on(query, access);
        if (decision.idle()) {
            invocation.note(NOT_ENFORCED);
        }
        invocation.print(new AccessDecisionView(decision));
        invocation.conclude(decision::requireAllowed);
    }
}

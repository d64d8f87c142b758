package dev.quorate.feature.admin.maintenance;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Maintenance.DowngradeAction;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.Connections;
import java.util.List;

/** The commands {@code downgrade validate|enable|cancel}. */
public record DowngradeCommands(Connections connections) implements CommandGroup {

    private static final String GROUP = "Cluster";
    private static final Argument<String> TARGET = Argument.required(
            "version",
            ValueTypes.TEXT.named("version"),
            "version to downgrade to, which must be one minor version lower, such as 3.5");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("downgrade validate", "Checks whether the cluster can be downgraded to a version")
                        .group(GROUP)
                        .answeredByMembers()
                        .details("""
                                Requires etcd 3.5 or newer.

                                  downgrade validate 3.5
                                """)
                        .arguments(TARGET)
                        .runs(invocation -> print(invocation, DowngradeAction.VALIDATE, invocation.get(TARGET))),
                CommandSpec.named(
                                "downgrade enable",
                                "Enables a downgrade, so that members with the older version can join")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.DISRUPTS)
                        .details("""
                                Save a snapshot first. Then replace the etcd binary on one member at a time. Requires etcd 3.5 or newer.

                                  downgrade enable 3.5
                                """)
                        .arguments(TARGET)
                        .runs(invocation -> print(invocation, DowngradeAction.ENABLE, invocation.get(TARGET))),
                CommandSpec.named("downgrade cancel", "Cancels a downgrade")
                        .example("downgrade cancel")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.WRITES)
                        .runs(this::cancel));
    }

    /** Since 3.6, etcd reports success even if there is nothing to cancel, and etcdctl's output has to be kept. */
    private void cancel(Invocation invocation) throws InterruptedException {
        boolean none = invocation.interactive() && hasNoDowngrade();
        print(invocation, DowngradeAction.CANCEL, "");
        if (none) {
            invocation.note("no downgrade was in progress, so nothing was changed");
        }
    }

    private boolean hasNoDowngrade() throws InterruptedException {
        EtcdSettings settings = connections.settings();
        return connections
                .onEach(
                        settings.endpoints(),
                        settings.timeouts().dial(),
                        (client, at) -> client.maintenance().status(at))
                .stream()
                .allMatch(reply -> reply.value()
                        .flatMap(status -> status.storage().downgrade())
                        .filter(downgrade -> !downgrade.enabled())
                        .isPresent());
    }

    private void print(Invocation invocation, DowngradeAction action, String version) {
        invocation.print(
                new DowngradeView(action, connections.client().maintenance().downgrade(action, version)));
    }
}

package dev.quorate.feature.admin.maintenance;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.AlarmList;
import dev.quorate.adapter.etcd.Maintenance;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.Connections;
import dev.quorate.session.view.HexIds;
import java.util.List;

/** The commands {@code alarm list} and {@code alarm disarm}. */
public record AlarmCommands(Connections connections) implements CommandGroup {

    private static final String GROUP = "Health";
    private static final Alarm EVERY = new Alarm(0, Alarm.Type.NONE);

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("alarm list", "Lists the active alarms")
                        .example("alarm list")
                        .group(GROUP)
                        .answeredByMembers()
                        .runs(this::list),
                CommandSpec.named("alarm disarm", "Disarms all alarms and shows which alarms were active")
                        .example("alarm disarm")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.WRITES)
                        .runs(this::disarm));
    }

    private void list(Invocation invocation) {
        invocation.print(HexIds.beside(AlarmsView.raised(maintenance().alarms()), invocation.hex()));
    }

    private void disarm(Invocation invocation) {
        AlarmList disarmed = maintenance().disarm(EVERY);
        invocation.print(HexIds.beside(AlarmsView.disarmed(disarmed), invocation.hex()));
        new DisarmedAlarms(disarmed.alarms(), connections.client()).report(invocation);
    }

    private Maintenance maintenance() {
        return connections.client().maintenance();
    }
}

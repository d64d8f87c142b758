package dev.quorate.feature.observe.status;

import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Invocation;
import java.util.List;

/** {@code status}. */
public final class StatusCommands implements CommandGroup {

    private final ClusterStatus status;

    public StatusCommands(ClusterStatus status) {
        this.status = status;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("status", "Shows every member of the cluster and whether there is a quorum")
                .example("status")
                .group("Health")
                .answeredByMembers()
                .flags(ConsoleFlags.LIVE)
                .details("""
                    One row for each member: role, version, database size and space in use, lag behind the leader, \
                    latency, alarms and days until its certificate expires. The lines below the table count the \
                    votes and say what to do next.
                    It also shows the age of the last snapshot in the cluster's directory, and the snapshot schedule as \
                    doctor or snapshot schedule status last found it: status itself does not use SSH.

                    The exit status is 0 if there is a quorum, 1 if there is none or the endpoints belong to different \
                        clusters, 2 if no endpoint answers.\
                    """)
                .runs(this::show));
    }

    private void show(Invocation line) throws InterruptedException {
        StatusReport report = status.look();
        line.print(report.view(line));
        status.warning().ifPresent(line::note);
        report.problems().forEach(line::note);
        report.requireQuorum();
    }
}

package dev.quorate.feature.observe.status;

import dev.quorate.cluster.records.RecordWarnings;
import dev.quorate.diagnosis.result.Outage;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code status}. */
public record StatusCommands(ClusterStatus status, RecordWarnings records) implements CommandGroup {

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("status", "Shows every member of the cluster, and whether the cluster has quorum")
                        .arguments(ConsoleFlags.CLUSTER)
                        .example("status")
                        .group("Health")
                        .answeredByMembers()
                        .flags(ConsoleFlags.LIVE)
                        .details("""
                    Shows one row for each member: role, version, database size and space in use, lag behind the leader, latency, alarms, and days until its certificate expires. It also says whether there is a quorum, and what to do next.
                    The command also shows the age of the last snapshot on this machine, and the snapshot schedule as last seen by doctor or snapshot schedule status. For each continuous backup, it shows how far the backup is behind. SSH is used only to read a continuous backup on a host.

                    The exit status is 1 if there is a blocker, such as no quorum, an alarm or members with different data, or if a continuous backup has stopped. It is 2 if no endpoint responds, and otherwise 0, even if a member is down.""")
                        .runs(this::show));
    }

    private void show(Invocation invocation) throws InterruptedException {
        Instant asked = records.clock().instant();
        StatusReport report = status.probe();
        if (invocation.showsReport() && status.isOfNoCluster(report)) {
            report.requireWorking();
        }
        report.print(invocation, warnings(report, asked));
        if (report.diagnosis().outage() == Outage.NONE && !report.showsBlocker()) {
            report.requireWorking();
        } else {
            invocation.conclude(report::requireWorking);
        }
    }

    private List<String> warnings(StatusReport report, Instant asked) throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        status.warning().ifPresent(warnings::add);
        records.unfinished().forEach(operation -> warnings.add(operation.note()));
        if (report instanceof MembersReport found) {
            warnings.addAll(status.nonMembers(found.state()));
            againstRecords(found.state(), asked).ifPresent(warnings::add);
        }
        return warnings;
    }

    private Optional<String> againstRecords(ClusterState state, Instant asked) {
        return records.retired(state).or(() -> records.otherCluster(state)).or(() -> lostWrites(state, asked));
    }

    /** Only the leader is sure to have applied all writes. */
    private Optional<String> lostWrites(ClusterState state, Instant asked) {
        Optional<MemberState> leader = state.split().isEmpty() ? state.leader() : Optional.empty();
        return leader.flatMap(MemberState::status)
                .flatMap(status -> leader.flatMap(MemberState::endpoint)
                        .flatMap(endpoint -> records.noteRevision(endpoint, status.header(), state.listed(), asked)));
    }
}

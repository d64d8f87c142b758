package dev.quorate.feature.observe.status;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.result.Outage;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.ConsoleFlags;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.finding.FailOnWarning;
import java.time.Instant;
import java.util.List;

/** {@code status}. */
record StatusCommands(ClusterStatus status, SavedClusters saved) implements CommandGroup {

    private static final Flag<Boolean> ALL = Flag.bool("all", "show every saved cluster, in one row each");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("status", "Shows every member of the cluster, and whether the cluster has quorum")
                        .arguments(ConsoleFlags.CLUSTER)
                        .example("status")
                        .group("Health")
                        .answeredByMembers()
                        .flags(ALL, FailOnWarning.FLAG, ConsoleFlags.LIVE)
                        .details("""
                    Shows one row for each member: role, version, database size and space in use, lag behind the leader, latency, alarms, and days until its certificate expires. It also says whether there is a quorum, and what to do next.
                    The command also shows the age of the last snapshot on this machine, and the snapshot schedule as last seen by doctor or snapshot schedule status. For each continuous backup, it shows how far the backup is behind. SSH is used only to read a continuous backup on a host.

                    The exit status is 1 if there is a blocker, such as no quorum, an alarm or members with different data, or if a continuous backup has stopped. It is 2 if no endpoint responds, and otherwise 0, even if a member is down. To get 1 then, add --fail-on-warning.

                    With --all, every saved cluster is asked at the same time, with its saved login. Nothing asks for a password. The exit status is 1 if any cluster has a blocker or its state is unknown.""")
                        .runs(this::show));
    }

    private void show(Invocation invocation) throws InterruptedException {
        if (invocation.get(ALL)) {
            showAll(invocation);
        } else {
            showOne(invocation);
        }
    }

    private void showOne(Invocation invocation) throws InterruptedException {
        Instant asked = status.shared().clock().instant();
        StatusReport report = status.probe();
        if (invocation.showsReport() && status.isOfNoCluster(report)) {
            report.requireWorking();
        }
        List<String> warnings = status.warnings(report, asked);
        report.print(invocation, warnings);
        if (report.diagnosis().outage() == Outage.NONE && !report.showsBlocker()) {
            report.requireWorking();
        } else {
            invocation.conclude(report::requireWorking);
        }
        report.warning(warnings).ifPresent(warning -> FailOnWarning.check(invocation, warning));
    }

    private void showAll(Invocation invocation) throws InterruptedException {
        if (invocation.get(ConsoleFlags.CLUSTER).isPresent()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "--all cannot be combined with the name of a cluster", "omit one of them");
        }
        var view = new ClustersView(saved.probe(invocation::note));
        invocation.print(view);
        invocation.conclude(() -> view.requireWorking(invocation));
    }
}
